import { store, stored } from "./storage";

const themes = ["system", "light", "dark"] as const;
export type Theme = (typeof themes)[number];

const asTheme = (text: string | null) => themes.find((one) => one === text);

/** The parameters of a sign-in link (#token=…), or null for another URL. */
export function linkParameters(url: string): URLSearchParams | null {
  const { hash } = new URL(url);
  return hash.startsWith("#token=") ? new URLSearchParams(hash.slice(1)) : null;
}

let fromLink = asTheme(stored("session", "link-theme"));

/** The theme that the sign-in link has fixed for this tab, if any. */
export const linkTheme = (): Theme | undefined => fromLink;

/** Applies the theme of a new link, the tab's link, or else the user's. */
export function applyTheme(link: URLSearchParams | null): void {
  if (link) {
    fromLink = asTheme(link.get("theme"));
    store("session", "link-theme", fromLink ?? null);
  }
  document.documentElement.dataset.theme =
    fromLink ?? asTheme(stored("local", "theme")) ?? "system";
}
