import type { Route } from "../lib/router";
import { EditEndpointPage, NewEndpointPage } from "./endpoints/EndpointForm";
import "./setup.css";

export const setupRoutes: Route[] = [
  { path: "/endpoints/new", page: NewEndpointPage },
  { path: "/endpoints/:id/edit", page: EditEndpointPage },
];
