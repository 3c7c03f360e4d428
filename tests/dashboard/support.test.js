// The checks that every other test here relies on do detect what they claim to.
import assert from "node:assert/strict";
import { dashboardSuite, expectAccessible, until } from "./support.js";

await dashboardSuite(async ({ node, receiver, test }) => {
  const serve = (body) => {
    receiver.respond("/page", {
      status: 200,
      headers: { "content-type": "text/html" },
      body: `<!doctype html><html lang="en"><title>Page</title>${body}`,
    });
    return receiver.url("/page");
  };

  await test("the policy blocks inline code", async ({ page, problems }) => {
    await page.goto(`${node.api}/ui`);
    assert.equal(page.url(), `${node.api}/ui/`);
    await assert.rejects(
      page.evaluate("document.body.innerHTML = '<b>markup</b>'"),
      /TrustedHTML/,
    );
    await until("the violation", () => problems.length > 0);
    assert.match(problems.pop(), /^CSP violation: require-trusted-types-for/);
  });

  await test("errors and other hosts", async ({ page, problems, clicks }) => {
    const elsewhere = receiver.origin.replace("127.0.0.1", "localhost");
    await page.goto(
      serve(`<img alt="" src="${elsewhere}"><button onclick="nope()">Go`),
    );
    await page.getByRole("button").click();
    assert.equal(await clicks(), 1);
    await until("both problems", () => problems.length === 2);
    assert.match(problems.pop(), /^page error: .*nope/);
    assert.match(problems.pop(), /^request to another host/);
  });

  await test("a click that misses is not counted", async ({ page, clicks }) => {
    const dodge = "this.onpointerover = null; this.style.marginTop = '200px'";
    await page.goto(serve(`<button onpointerover="${dodge}">Go`));
    await page.getByRole("button").click();
    assert.equal(await clicks(), 1);
  });

  await test("low contrast in the dark theme", async ({ page }) => {
    const dim = "@media (prefers-color-scheme: dark) { p { color: #eee } }";
    await page.goto(serve(`<style>${dim}</style><p>Some text</p>`));
    await assert.rejects(expectAccessible(page), /dark theme/);
  });

  await test("overflow on a phone", async ({ page }) => {
    await page.goto(serve(`<p style="width: 600px">Some text</p>`));
    await assert.rejects(expectAccessible(page), /scrolls sideways/);
  });
});
