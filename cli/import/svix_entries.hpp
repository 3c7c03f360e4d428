#pragma once

#include "cli/import/import_run.hpp"
#include "cli/import/svix_source.hpp"

// Each function converts a row of one of Svix's lists, and fetches the settings
// that the row does not show.
namespace postrider::app {

import_entry svix_type_entry(svix_source& source, const std::string& row);

import_entry svix_app_entry(svix_source& source, const std::string& row);

/// `app` is the application's id in Svix, and `tenant` its id here.
import_entry svix_endpoint_entry(svix_source& source, const std::string& app,
                                 const std::string& tenant,
                                 const std::string& row);

inline std::string svix_app_path(const std::string& app) {
  return "/api/v1/app/" + path_segment(app);
}

inline import_place svix_endpoint_place(const std::string& tenant,
                                        const std::string& id) {
  return {"endpoint " + id + " of " + tenant};
}

} // namespace postrider::app
