// Browsers can deny storage to embedded pages; values then last until a reload.
type Area = "local" | "session";

const open = (area: Area): Storage =>
  area === "local" ? localStorage : sessionStorage;

export function stored(area: Area, name: string): string | null {
  try {
    return open(area).getItem(`postrider.${name}`);
  } catch {
    return null;
  }
}

export function store(area: Area, name: string, value: string | null): void {
  try {
    if (value === null) open(area).removeItem(`postrider.${name}`);
    else open(area).setItem(`postrider.${name}`, value);
  } catch {
    // The caller keeps the value in memory.
  }
}
