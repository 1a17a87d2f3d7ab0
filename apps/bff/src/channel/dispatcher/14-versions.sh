#: Reports the versions in ../command-versions.ts, which take the place of the marked line.
# Steward only uses a command that has the version that it expects.
show_versions() {
  cat <<'STEWARD_VERSIONS'
#> command versions
STEWARD_VERSIONS
}

