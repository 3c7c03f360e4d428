import type { MarkedToken, Tokens } from "marked";
import type { ComponentChildren, VNode } from "preact";
import { useMemo } from "preact/hooks";
import {
  childrenOf,
  decodeEntities,
  safeUrl,
  tokensOf,
} from "./markdownTokens";
import "./catalogue.css";

const maxDepth = 16;

const renderInside = (token: object, depth: number): ComponentChildren =>
  childrenOf(token)?.map((child) => renderToken(child, depth + 1));

function renderLink(token: Tokens.Link, depth: number): ComponentChildren {
  const url = safeUrl(decodeEntities(token.href));
  const label = renderInside(token, depth);
  if (!url) return label;
  return (
    <a href={url} target="_blank" rel="noopener noreferrer">
      {token.text ? label : url}
    </a>
  );
}

function renderList(token: Tokens.List, depth: number): VNode {
  const items = token.items.map((item) => <li>{renderInside(item, depth)}</li>);
  if (!token.ordered) return <ul>{items}</ul>;
  return <ol start={Number(token.start)}>{items}</ol>;
}

function renderTable({ header, rows }: Tokens.Table, depth: number): VNode {
  return (
    <table>
      <thead>
        <tr>
          {header.map((cell) =>
            cell.text ? <th>{renderInside(cell, depth)}</th> : <td />,
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td>{renderInside(cell, depth)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function renderToken(token: MarkedToken, depth: number): ComponentChildren {
  if (depth > maxDepth) return token.raw;
  const inside = () => renderInside(token, depth);
  switch (token.type) {
    case "space":
    case "def":
      return null;
    case "paragraph":
      return <p>{inside()}</p>;
    // Not a heading element, which would break the page's outline.
    case "heading":
      return <p class="heading">{inside()}</p>;
    case "blockquote":
      return <blockquote>{inside()}</blockquote>;
    case "list":
      return renderList(token, depth);
    case "table":
      return renderTable(token, depth);
    case "code":
      return <pre>{token.text}</pre>;
    case "hr":
      return <hr />;
    case "br":
      return <br />;
    case "strong":
      return <strong>{inside()}</strong>;
    case "em":
      return <em>{inside()}</em>;
    case "del":
      return <del>{inside()}</del>;
    case "codespan":
      return <code>{token.text}</code>;
    case "link":
      return renderLink(token, depth);
    case "escape":
      return token.text;
    // An image is replaced by its alternative text.
    case "image":
    case "text":
      return inside() ?? decodeEntities(token.text);
    case "html":
      return token.block ? <p class="prose">{token.raw}</p> : token.raw;
    default:
      return token.raw;
  }
}

/** Untrusted Markdown. HTML in it stays text, and it loads nothing. */
export function Markdown(props: {
  text: string;
  /** Shows it without parsing it. */
  plain?: boolean;
}): VNode {
  const { text, plain } = props;
  const content = useMemo(
    () => (plain ? null : tokensOf(text)?.map((one) => renderToken(one, 0))),
    [text, plain],
  );
  return <div class="markdown">{content ?? <p class="prose">{text}</p>}</div>;
}
