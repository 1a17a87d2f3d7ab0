#: An awk program that decides whether a change to corosync.conf is allowed.
# May the second corosync.conf follow from the first? Members may leave, one at a time, and get other addresses and votes;
# links may get another priority, or be removed with their settings; votequorum's own options may change.
# Everything else stays: the cluster's name, its
# encryption, its QDevice. Who joins does that with "pvecm add" on the new node. Prints what is wrong, or nothing.
may_follow='
function wrong(what) { if (!said) { said = 1; print what } }
function whole() {
  if (depth != 0) wrong("its braces do not match")
  if (versions[part] != 1 || version[part] !~ /^[1-9][0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?$/) wrong("one config_version is wanted")
}
FNR == 1 { if (part) whole(); part++; depth = 0; path = "" }
{ gsub(/^[ \t]+|[ \t]+$/, "") }
/^#/ || /^$/ { next }
/\{$/ {
  sub(/[ \t]*\{$/, "")
  above[++depth] = path
  path = path "/" $0
  if (path == "/nodelist/node") nodes[part]++
  next
}
$0 == "}" { if (depth < 1) wrong("its braces do not match"); else path = above[depth--]; next }
{
  key = $0; sub(/[ \t]*:.*$/, "", key)
  value = $0; sub(/^[^:]*:[ \t]*/, "", value)
  where = path "/" key
}
where == "/totem/config_version" { version[part] = value; versions[part]++; next }
where ~ /^\/totem\/interface\/(linknumber|ringnumber|knet_link_priority)$/ && value ~ /^[0-9][0-9]?[0-9]?$/ { next }
path == "/totem/interface" {
  of_links[where "=" value] += part == 1 ? 1 : -1
  if (of_links[where "=" value] < 0) wrong("this may not change: " substr(where, 2) "=" value)
  next
}
where ~ /^\/quorum\/(auto_tie_breaker|last_man_standing|two_node|wait_for_all)$/ && value ~ /^[01]$/ {
  if (part == 2 && seen[where]++) wrong(key " stands there twice")
  next
}
path == "/nodelist/node" {
  if ((part, nodes[part], key) in member) wrong("a member has " key " twice")
  member[part, nodes[part], key] = value
  if (part == 2 && key ~ /^ring/ && address[value]++) wrong("two links have the address " value)
  if (part == 2 && key !~ /^(name|nodeid|quorum_votes|ring[0-7]_addr)$/) wrong("a member has " key)
  next
}
{ fixed[where "=" value] += part == 1 ? 1 : -1 }
END {
  whole()
  if (part != 2) wrong("it is empty")
  least = version[1] + 0 > highest + 0 ? version[1] + 0 : highest + 0
  if (version[2] + 0 <= least) wrong("config_version must be higher than " least)
  if (version[2] - least > 100) wrong("config_version is too high")
  for (line in fixed) if (fixed[line] != 0) wrong("this may not change: " substr(line, 2))
  for (i = 1; i <= nodes[1]; i++) known[member[1, i, "name"] "=" member[1, i, "nodeid"]] = 1
  for (i = 1; i <= nodes[2]; i++) {
    name = member[2, i, "name"]
    if (!((name "=" member[2, i, "nodeid"]) in known)) wrong("this is no member: " name)
    if (kept[name]++) wrong("this member stands there twice: " name)
    if (member[2, i, "ring0_addr"] == "") wrong("this member has no address: " name)
  }
  if (nodes[2] < 1 || nodes[2] < nodes[1] - 1) wrong("only one member may leave at a time")
  for (i = 1; i <= nodes[1]; i++) if (member[1, i, "name"] == self && !(self in kept)) wrong("this very node may not leave")
}'
