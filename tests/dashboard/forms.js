// Filling in and reading the set-up forms.
import assert from "node:assert/strict";
import { until } from "./support.js";

/** Markup that changes the page if it is ever rendered as HTML. */
export const markup = `<img src=x><b id="injected">&amp;</b>`;

/** An integer that a double cannot hold. */
export const big = "9007199254740993";

const exact = { exact: true };
const dialogOr = async (page) =>
  (await page.getByRole("dialog").count()) ? page.getByRole("dialog") : page;

export const field = (page, label, scope = page) =>
  scope.getByLabel(label, exact).and(page.locator("input, select, textarea"));

/** Sets controls by their labels: true ticks one, and {option} selects. */
export async function fill(page, values) {
  const scope = await dialogOr(page);
  for (const [label, value] of Object.entries(values)) {
    const control = field(page, label, scope);
    if (typeof value === "boolean") await control.setChecked(value);
    else if (value.option) await control.selectOption({ label: value.option });
    else await control.fill(value);
  }
}

/** Clicks buttons or links in turn, in the dialog if one is open. */
export async function press(page, ...names) {
  for (const name of names) {
    const scope = await dialogOr(page);
    await scope
      .getByRole("button", { name, ...exact })
      .or(scope.getByRole("link", { name, ...exact }))
      .first()
      .click();
  }
}

export async function unfold(page, ...titles) {
  for (const title of titles)
    await page.locator("summary").getByText(title, exact).click();
}

export const sees = (page, text) => page.getByText(text).first().waitFor();

/** The text of a labelled block, such as a secret. */
export const block = (page, name) =>
  page.getByRole("group", { name, ...exact }).textContent();

/** Waits until the field is marked invalid and described by `message`. */
export async function expectError(page, label, message) {
  const control = field(page, label).and(page.locator("[aria-invalid=true]"));
  const about = await control.getAttribute("aria-describedby");
  await page
    .locator(`[id="${about}"] .field-error`)
    .getByText(message)
    .waitFor();
}

export async function expectMarkupAsText(page) {
  await sees(page, markup);
  assert.equal(await page.locator("#injected").count(), 0);
}

export async function expectWithinThreeClicks(clicks) {
  const count = await clicks();
  assert.ok(count >= 1 && count <= 3, `it took ${count} clicks`);
}

/** The response to a GET as text, which keeps every digit. */
export async function rawGet(node, path, key = node.key) {
  const headers = { authorization: `Bearer ${key}` };
  const response = await fetch(node.api + path, { headers });
  return { status: response.status, text: await response.text() };
}

export const untilStatus = (node, path, status, key) =>
  until(
    `status ${status} from ${path}`,
    async () => (await rawGet(node, path, key)).status === status,
  );
