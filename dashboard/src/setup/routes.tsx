import type { Route } from "../lib/router";

export const setupRoutes: Route[] = [];
