import { render } from "preact";
import "./styles/base.css";
import "./styles/components.css";
import "./styles/table.css";
import "./styles/shell.css";
import "./styles/pages.css";
import { App } from "./shell/App";
import { restoreToken } from "./shell/credentials";

restoreToken();
render(<App />, document.getElementById("app") ?? document.body);
