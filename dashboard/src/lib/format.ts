export const formatCount = (value: number): string =>
  value.toLocaleString("en-US");

/** "1 attempt", "2 attempts". */
export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${formatCount(count)} ${count === 1 ? one : many}`;

/** Three significant digits, such as 12.3K. */
export const formatCompact = (value: number): string =>
  value.toLocaleString("en-US", {
    notation: "compact",
    maximumSignificantDigits: 3,
  });

/** Rounds down, so that only a perfect rate shows as 100%. */
export const formatPercent = (fraction: number): string =>
  `${Math.floor(fraction * 1000 + 1e-9) / 10}%`;

export function formatSeconds(seconds: number): string {
  if (seconds === 0) return "0 s";
  if (seconds < 0.9995) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 9.95) return `${Number(seconds.toFixed(1))} s`;
  const whole = Math.round(seconds);
  if (whole < 60) return `${whole} s`;
  const two = (size: number, unit: string, smaller: number, name: string) => {
    const rest = Math.floor((whole % size) / smaller);
    return `${Math.floor(whole / size)} ${unit}${rest ? ` ${rest} ${name}` : ""}`;
  };
  if (whole < 3600) return two(60, "min", 1, "s");
  if (whole < 86400) return two(3600, "h", 60, "min");
  return two(86400, "d", 3600, "h");
}

export const formatMillis = (ms: number): string => formatSeconds(ms / 1000);

export function formatBytes(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  const unit = ["B", "KiB", "MiB", "GiB", "TiB"][power] ?? "B";
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${unit}`;
}

/** "5 min ago" or "in 5 min", for a distance in seconds from now. */
export function formatRelative(seconds: number): string {
  const distance = Math.round(Math.abs(seconds));
  if (distance < 1) return "now";
  const text = formatSeconds(distance).split(" ").slice(0, 2).join(" ");
  return seconds < 0 ? `${text} ago` : `in ${text}`;
}

/** "retry_after" becomes "Retry after". */
export const humanize = (code: string): string =>
  code.charAt(0).toUpperCase() + code.slice(1).replaceAll("_", " ");
