import { ChartLine, Table2 } from "lucide";
import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { Icon } from "../components/Icon";
import { Table } from "../components/Table";
import { formatTime, utc } from "../components/Time";
import { useSignal } from "../lib/signal";

export interface Line {
  label: string;
  /** A CSS variable, such as "--good". */
  color: string;
  values: (number | null)[];
}

export interface ChartProps {
  title: string;
  headline: string;
  caption: string;
  /** In seconds since 1970. */
  times: number[];
  lines: Line[];
  format: (value: number) => string;
  /** The top of the axis if no value is higher. */
  softMax: number;
}

const height = 140;

/** A canvas cannot use CSS variables, so this resolves one. */
function resolveColor(within: HTMLElement, name: string, alpha = 1): string {
  const probe = within.appendChild(document.createElement("i"));
  probe.style.color = `var(${name})`;
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color.replace(")", `, ${alpha})`);
}

function timeLabels(_: uPlot, ticks: number[], ...rest: number[]): string[] {
  const daily = (rest[2] ?? 0) >= 86_400;
  return ticks.map((tick) =>
    formatTime(tick * 1000).slice(daily ? 5 : 11, daily ? 10 : 16),
  );
}

/** The points that no line segment would show. */
function isolatedPoints(plot: uPlot, series: number): number[] {
  const values = [...(plot.data[series] ?? [])];
  const empty = (index: number) => (values[index] ?? null) === null;
  return [...values.keys()].filter((i) => empty(i - 1) && empty(i + 1));
}

function createPlot(
  element: HTMLElement,
  props: () => ChartProps,
  onHover: (index: number | null) => void,
): uPlot {
  const color = (name: string, alpha?: number) => () =>
    resolveColor(element, name, alpha);
  const axis = {
    stroke: color("--muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
  };
  const options: uPlot.Options = {
    width: element.clientWidth,
    height,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    ...(utc.value && {
      tzDate: (s) => uPlot.tzDate(new Date(s * 1000), "UTC"),
    }),
    scales: {
      y: { range: (_, __, max) => [0, Math.max(max, props().softMax)] },
    },
    axes: [
      {
        ...axis,
        size: 24,
        space: 70,
        grid: { show: false },
        values: timeLabels,
      },
      {
        ...axis,
        size: 66,
        grid: { stroke: color("--line"), width: 1 },
        values: (_, ticks) => ticks.map(props().format),
      },
    ],
    series: [
      {},
      ...props().lines.map((line, index) => ({
        stroke: color(line.color),
        width: 1.75,
        fill: index === 0 ? color(line.color, 0.1) : undefined,
        points: {
          show: true,
          size: 6,
          fill: color(line.color),
          filter: isolatedPoints,
        },
      })),
    ],
    hooks: { setCursor: [(plot) => onHover(plot.cursor.idx ?? null)] },
  };
  return new uPlot(options, undefined, element);
}

function Plot(props: ChartProps): VNode {
  const element = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const latest = useRef(props);
  latest.current = props;
  const [hovered, setHovered] = useState<number | null>(null);
  const inUtc = useSignal(utc);

  useLayoutEffect(() => {
    const box = element.current;
    if (!box) return;
    const made = createPlot(box, () => latest.current, setHovered);
    plot.current = made;
    const resize = new ResizeObserver(() =>
      made.setSize({ width: box.clientWidth, height }),
    );
    resize.observe(box);
    const repaint = () => made.redraw(false, true);
    const theme = new MutationObserver(repaint);
    theme.observe(document.documentElement, { attributes: true });
    const scheme = matchMedia("(prefers-color-scheme: dark)");
    scheme.addEventListener("change", repaint);
    return () => {
      resize.disconnect();
      theme.disconnect();
      scheme.removeEventListener("change", repaint);
      made.destroy();
    };
  }, [inUtc]);

  useLayoutEffect(() => {
    // A line of zeros would only cover the first line.
    const drawn = props.lines.map(({ values }, index) =>
      index === 0 || values.some(Boolean) ? values : values.map(() => null),
    );
    plot.current?.setData([props.times, ...drawn]);
  }, [props.times, props.lines, inUtc]);

  const time = hovered === null ? undefined : props.times[hovered];
  return (
    <>
      <div
        ref={element}
        class="plot"
        role="img"
        aria-label={`${props.title} chart`}
      />
      <div class="legend">
        {props.lines.map(({ label, color, values }) => {
          const value = hovered === null ? null : (values[hovered] ?? null);
          return (
            <span key={label}>
              <i style={{ background: `var(${color})` }} />
              {label} {value !== null && <strong>{props.format(value)}</strong>}
            </span>
          );
        })}
        {time && <time>{formatTime(time * 1000).slice(5)}</time>}
      </div>
    </>
  );
}

function ValueTable({ title, times, lines, format }: ChartProps): VNode {
  return (
    <div class="chart-table" tabIndex={0} role="group" aria-label={title}>
      <Table<number>
        caption={title}
        rows={[...times.keys()].reverse()}
        rowKey={String}
        columns={[
          { title: "Time", cell: (i) => formatTime((times[i] ?? 0) * 1000) },
          ...lines.map(({ label, values }) => ({
            title: label,
            cell: (i: number) => {
              const value = values[i] ?? null;
              return value === null ? "–" : format(value);
            },
          })),
        ]}
      />
    </div>
  );
}

/** A headline figure over its history, as a chart or as a table. */
export function Chart(props: ChartProps): VNode {
  const [asTable, setAsTable] = useState(false);
  const label = `Show ${props.title.toLowerCase()} as a ${asTable ? "chart" : "table"}`;
  return (
    <section class="card chart" aria-label={props.title}>
      <h2>{props.title}</h2>
      <p>
        <strong class="figure">{props.headline}</strong>{" "}
        <span class="muted">{props.caption}</span>
      </p>
      <button
        class="quiet"
        aria-label={label}
        title={label}
        onClick={() => setAsTable(!asTable)}
      >
        <Icon of={asTable ? ChartLine : Table2} />
      </button>
      {asTable ? <ValueTable {...props} /> : <Plot {...props} />}
    </section>
  );
}
