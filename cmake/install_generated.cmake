# The part of `cmake --install` that depends on the prefix or runs the binary.
# Expects SOURCE, the source directory, and BINARY, the built program.
get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}" ABSOLUTE)

macro(install_text path variable)
  message(STATUS "Installing: $ENV{DESTDIR}${path}")
  file(WRITE "$ENV{DESTDIR}${path}" "${${variable}}")
  file(CHMOD "$ENV{DESTDIR}${path}"
    PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${path}")
endmacro()

macro(install_output path)
  execute_process(COMMAND "${BINARY}" ${ARGN} OUTPUT_VARIABLE output
    COMMAND_ERROR_IS_FATAL ANY)
  install_text("${prefix}/${path}" output)
endmacro()

if(prefix STREQUAL "/usr")
  set(config /etc/postrider/postrider.toml)
  set(zsh_completions vendor-completions)
else()
  set(config "${prefix}/etc/postrider/postrider.toml")
  set(zsh_completions site-functions)
endif()

install_output(share/man/man1/postrider.1 man)
install_output(share/bash-completion/completions/postrider completion bash)
install_output(share/zsh/${zsh_completions}/_postrider completion zsh)
install_output(share/fish/vendor_completions.d/postrider.fish completion fish)

file(READ "${SOURCE}/deploy/systemd/postrider.service" unit)
if(NOT prefix STREQUAL "/usr")
  string(REPLACE "/usr/bin/postrider serve --config /etc/postrider/postrider.toml"
    "\"${prefix}/bin/postrider\" serve --config \"${config}\"" unit "${unit}")
endif()
install_text("${prefix}/lib/systemd/system/postrider.service" unit)

if(EXISTS "$ENV{DESTDIR}${config}")
  message(STATUS "Keeping: $ENV{DESTDIR}${config}")
else()
  file(READ "${SOURCE}/deploy/systemd/postrider.toml" settings)
  install_text("${config}" settings)
  # People uninstall by deleting the files in the manifest.
  list(REMOVE_ITEM CMAKE_INSTALL_MANIFEST_FILES "${config}")
endif()
