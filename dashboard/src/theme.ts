// Runs before the first paint, so that a chosen theme never flashes.
import { stored } from "./lib/storage";

const theme = stored("local", "theme");
if (theme) document.documentElement.dataset.theme = theme;
