import { render } from "preact";
import "./styles/base.css";

render(<main><h1>Postrider</h1></main>, document.body);
