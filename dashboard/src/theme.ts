// Runs before the first paint, so that a chosen theme never flashes.
import { applyTheme, linkParameters } from "./lib/theme";

applyTheme(linkParameters(location.href));
