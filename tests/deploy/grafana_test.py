"""Runs the Grafana dashboard's queries on a Prometheus scraping the demo."""
import itertools
import json
import math
import re
import signal
import unittest
from urllib.parse import urlencode

import containers
from containers import ROOT, Container, get
from harness import TIMEOUT, poll
from ports import free_port

DASHBOARD = json.loads((ROOT / "deploy/grafana/postrider.json").read_text())
PANELS = [panel for panel in DASHBOARD["panels"] if panel["type"] != "row"]
TARGETS = [(panel["title"], target)
           for panel in PANELS for target in panel["targets"]]
METRICS = (ROOT / "docs/metrics.md").read_text()


class Dashboard(unittest.TestCase):
    def start_demo(self):
        """Returns the address of its admin listener."""
        demo = Container(self, {}, [], {})
        process = demo.start("postrider", "dev", "--rate=20")
        # A graceful stop also removes the demo's PostgreSQL.
        self.addCleanup(process.wait, TIMEOUT)
        self.addCleanup(process.send_signal, signal.SIGINT)
        return demo.wait_for(lambda: re.search(
            r"http://(\S+)/readyz", demo.log.read_text()))[1]

    def start_prometheus(self, target):
        """Returns a function that calls its API."""
        server = Container(self, {}, [], {9090: free_port()})
        server.path("prometheus.yml").write_text(json.dumps({
            "scrape_configs": [{"job_name": "demo", "scrape_interval": "1s",
                                "static_configs": [{"targets": [target]}]}]}))
        server.start("prometheus", "--config.file=prometheus.yml",
                     "--storage.tsdb.path=data",
                     "--web.listen-address=127.0.0.1:9090")
        server.wait_for(lambda: get(server.url(9090, "/-/ready"))[0] == 200)

        def ask(path, parameters):
            status, body = get(
                server.url(9090, f"/api/v1/{path}?{urlencode(parameters)}"))
            self.assertEqual(status, 200, (parameters, body))
            return json.loads(body)["data"]
        return ask

    def test_every_query_returns_data(self):
        ask = self.start_prometheus(self.start_demo())
        values = {"__rate_interval": "1m", "__range": "1h"}
        for variable in DASHBOARD["templating"]["list"]:
            if variable["type"] == "query":
                metric, label = re.fullmatch(r"label_values\((.+), (\w+)\)",
                                             variable["query"]).groups()
                found = poll(lambda: ask(f"label/{label}/values",
                                         {"match[]": metric}))
                self.assertTrue(found, variable["query"])
                values[variable["name"]] = found[0]

        def problem(target):
            query = re.sub(r"\$(\w+)", lambda name: values[name[1]],
                           target["expr"])
            series = ask("query", {"query": query})["result"]
            if not series:
                return "no data"
            if not all(math.isfinite(float(one["value"][1])) for one in series):
                return f"not a number: {series}"
            labels = re.findall(r"{{(\w+)}}", target.get("legendFormat", ""))
            if set(labels) - {name for one in series for name in one["metric"]}:
                return "the legend names a missing label"
            legends = {tuple(map(one["metric"].get, labels)) for one in series}
            return "ambiguous legend" if len(legends) < len(series) else None

        waiting = list(TARGETS)

        def all_answered():
            waiting[:] = [one for one in waiting if problem(one[1])]
            return not waiting

        poll(all_answered)
        self.assertEqual([(title, target["expr"], problem(target))
                          for title, target in waiting], [])

    def test_queries_select_the_job_and_invent_no_data(self):
        for title, target in TARGETS:
            self.assertNotRegex(target["expr"], r"\b(vector|absent|or)\b")
            self.assertNotRegex(
                target["expr"],
                r'\b(postrider|process)_\w+\b(?!{job=~"\$job")', title)

    def test_cluster_wide_gauges_are_not_summed_over_nodes(self):
        """Two nodes can report one while partition 0 changes its owner."""
        gauges = re.findall(r"(?m)^\| `(\w+)` \| gauge .*cluster-wide", METRICS)
        self.assertIn("postrider_deliveries", gauges)
        for gauge, (title, target) in itertools.product(gauges, TARGETS):
            safe = rf"(max|min)( by \(\w+\) )?\({gauge}{{"
            self.assertNotIn(gauge + "{", re.sub(safe, "", target["expr"]),
                             title)

    def test_panels_use_the_selected_data_source(self):
        [name] = [one["name"] for one in DASHBOARD["templating"]["list"]
                  if one["type"] == "datasource"]
        for panel in PANELS:
            self.assertEqual(panel["datasource"],
                             {"type": "prometheus", "uid": f"${{{name}}}"})

    def test_panels_are_distinct_and_fit_the_grid(self):
        panels = DASHBOARD["panels"]
        self.assertEqual(len({panel["id"] for panel in panels}), len(panels))
        cells = [(x, y) for place in (panel["gridPos"] for panel in panels)
                 for x in range(place["x"], place["x"] + place["w"])
                 for y in range(place["y"], place["y"] + place["h"])]
        self.assertEqual(len(cells), len(set(cells)))
        self.assertLess(max(cells)[0], 24)


if __name__ == "__main__":
    containers.main("prometheus")
