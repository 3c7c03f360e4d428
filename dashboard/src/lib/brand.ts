// A platform may choose any colour; text in it must still be readable.
type Rgb = number[];

const parse = (hex: string): Rgb =>
  [1, 3, 5].map((at) => parseInt(hex.slice(at, at + 2), 16));

function luminance(hex: string): number {
  const [r = 0, g = 0, b = 0] = parse(hex)
    .map((value) => value / 255)
    .map((v) => (v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** The WCAG contrast ratio of two #rrggbb colours. */
export function contrast(one: string, other: string): number {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

/** Darkens or lightens `color` until its contrast with `background` is 4.5. */
export function readableOn(background: string, color: string): string {
  const target = luminance(background) > 0.18 ? 0 : 255;
  for (let step = 0; ; step++) {
    const mixed = parse(color)
      .map((value) => Math.round(value + ((target - value) * step) / 20))
      .reduce((hex, value) => hex + value.toString(16).padStart(2, "0"), "#");
    if (step === 20 || contrast(mixed, background) >= 4.5) return mixed;
  }
}

export function applyBrandColor(color: string): void {
  // --fill in base.css: the surface with the least contrast in each theme.
  const light = readableOn("#eef0f4", color);
  const dark = readableOn("#232733", color);
  const { style } = document.documentElement;
  style.setProperty("--accent", `light-dark(${light}, ${dark})`);
  style.setProperty("--brand", color);
  style.setProperty("--on-brand", luminance(color) > 0.18 ? "#000" : "#fff");
}
