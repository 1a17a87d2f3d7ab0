#: Asks registries for the digest of a tag, without pulling.
repository_of() { case ${1##*/} in *:*) lines "${1%:*}" ;; *) lines "$1" ;; esac; }
#: is_built REFERENCE IMAGE: whether neither the tag's image nor this one has a digest of that repository. containerd's
#: store also gives one to an image that was built here: it equals the ID, and Compose has left its label.
is_built() {
  known=$(dock image inspect -f '{{$id := .Id}}{{$own := false}}{{with index .Config "Labels"}}{{$own = index . "com.docker.compose.service"}}{{end}}known{{range .RepoDigests}}{{if not (and $own (eq (index (split . "@") 1) $id))}}
{{.}}{{end}}{{end}}' "$1" "$2")
  [ -n "$known" ] && ! lines "$known" | sed -n 's/@.*//p' |
    grep -Fqx "$(repository_of "$1" | sed -E 's,^(index\.)?docker\.io/,,; s,^library/([^/]*)$,\1,')"
}
#: Sets $out to the reply and $code to its status.
fetch() {
  out=$(timely curl -q -gsL -m 10 --max-redirs 3 --max-filesize 100000 $transport -w '\n%{http_code}' "$@" | tr -d '\r')
  code=${out##*[!0-9]}
}
fetch_head() {
  fetch -I -H 'Accept: application/vnd.oci.image.index.v1+json, application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json' \
    "$@" "$scheme://$host/v2/$path/manifests/${tag:-latest}"
}
challenge() { lines "$out" | sed -En "s/^www-authenticate: *bearer.*[ ,]$1=\"([^\"]*)\".*/\1/Ip" | tail -n 1; }
ask_anonymously() {
  scheme=https
  fetch_head
  [ "$code" != 000 ] || [ -z "$insecure" ] || { scheme=http; fetch_head; }
  realm=$(challenge realm)
  [ "$code" = 401 ] && [ -n "$realm" ] || return
  fetch -G --data-urlencode "service=$(challenge service)" --data-urlencode "scope=repository:$path:pull" --url "$realm"
  [ "$code" != 200 ] ||
    fetch_head -H "Authorization: Bearer $(lines "$out" | sed -En 's/.*"(access_)?token" *: *"([^"]*)".*/\2/p' | head -n 1)"
}
digest_after() { lines "$out" | sed -En "s/^$1: *(sha256:[0-9a-f]{64})\$/\1/Ip" | tail -n 1 | grep .; }
ask_registry() {
  path=$(repository_of "$1")
  tag=${1#"$path"} host=docker.io code= insecure= transport='--proto =https'
  tag=${tag#:}
  case $path in *[.:]*/* | localhost/*) case ${path%%/*} in *[.:]* | localhost) host=${path%%/*} path=${path#*/} ;; esac ;; esac
  case $host in docker.io | index.docker.io) host=registry-1.docker.io; case $path in */*) ;; *) path=library/$path ;; esac ;; esac
  lines "$host" | grep -Eqx '(localhost|127(\.[0-9]+){3})(:[0-9]+)?' || lines "$plain_hosts" | grep -Fqx "$host" &&
    insecure=--insecure transport='-k --proto =http,https'
  ! has curl || ask_anonymously
  case $code in
    200) digest_after docker-content-digest && return ;;
    429) echo limited; return ;;
  esac
  #: These two use the guest's own login, and may count as a pull.
  [ $((deadline - $(now))) -lt 30 ] || allow 30
  ask docker buildx imagetools inspect "$1" && digest_after digest && return
  if ! mentions 'toomanyrequests|Too Many' && ask docker manifest inspect -v $insecure "$1"; then
    lines "$out" | tr -d ' \t\n' | grep -Eo '"(Descriptor|config)":\{[^}]*' |
      sed -En 's/^"Descriptor"/"manifest"/; s/^"([a-z]+)".*"digest":"(sha256:[0-9a-f]{64})".*/\1 \2/p' | head -n 60
  elif mentions 'toomanyrequests|Too Many'; then echo limited
  elif [ "$code" = 404 ]; then echo not-found
  elif [ "$code" = 401 ] || [ "$code" = 403 ] || mentions '[Uu]nauthorized|denied|no basic auth'; then echo refused
  else echo no-answer
  fi
}
#: "REFERENCE ANSWER" for the running containers, four references at a time.
ask_registries() {
  plain_hosts=$(dock info -f '{{range .RegistryConfig.IndexConfigs}}{{if not .Secure}}{{println .Name}}{{end}}{{end}}')
  asked=0
  for pair in $(lines "$brief" | sed -En 's/^[^ ]+ ([A-Za-z0-9][A-Za-z0-9_.:\/-]*) ([^ ]+) (running|restarting) .*/\1,\2/p' | sort -t , -k 1,1 -u); do
    in_time || break
    { if is_built "${pair%,*}" "${pair#*,}"; then echo built; else ask_registry "${pair%,*}"; fi | sed "s,^,${pair%,*} ,"; } &
    [ $(((asked += 1) % 4)) != 0 ] || wait
  done
  wait
}

