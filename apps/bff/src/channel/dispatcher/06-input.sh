#: Reads new file content from stdin, and defines the lines that each type of file may contain.
# Files that are written take their new text from the input. Lines that name programs or files do not pass, nor does what
# a template engine would look at (ifupdown2 renders the file, comments too).
quorum_keys='allow_downscale|auto_tie_breaker|expected_votes|last_man_standing|last_man_standing_window|provider|two_node|wait_for_all'
device_keys='algorithm|host|model|sync_timeout|tie_breaker|timeout|tls|votes'
node_keys='debug|timestamp|to_syslog|name|nodeid|quorum_votes|ring[0-7]_addr'
totem_keys='cluster_name|config_version|crypto_cipher|crypto_hash|ip_version|link_mode|secauth|token|token_coefficient|transport|version'
totem_keys="$totem_keys|consensus|join|netmtu|rrp_mode|token_retransmits_before_loss_const"
link_keys='bindnetaddr|knet_link_priority|knet_transport|linknumber|mcastaddr|mcastport|ringnumber'
link_keys="$link_keys|knet_ping_interval|knet_ping_timeout|knet_pong_count"
sections='device|interface|logging|net|node|nodelist|quorum|totem|heuristics'
corosync_line="#[A-Za-z0-9 .,:/_-]*|($sections) *\\{|\\}|($quorum_keys|$device_keys|$node_keys|$totem_keys|$link_keys): *[A-Za-z0-9.:_-]+"
corosync_line="[[:blank:]]*($corosync_line)?[[:blank:]]*"
address_line='(address|netmask|gateway|broadcast) [0-9A-Fa-f.:/]+|mtu [0-9]+'
bridge_line='bridge-(ports|vids|stp|fd|vlan-aware|pvid) [A-Za-z0-9. -]+|vlan-(id|raw-device) [A-Za-z0-9.]+'
bond_line='bond-(slaves|mode|miimon|primary|xmit-hash-policy|lacp-rate) [A-Za-z0-9.+ -]+'
iface_line='(auto|allow-hotplug) [A-Za-z0-9.]+|iface [A-Za-z0-9.]+ inet6? (static|manual|dhcp|auto)'
interfaces_line="[[:blank:]]*(#[A-Za-z0-9 .,:/_-]*|$iface_line|$address_line|$bridge_line|$bond_line)?[[:blank:]]*"
# Sources of packages: nothing that lets APT trust what is not signed. No line begins with a blank: it would go on with
# the line before.
keyring='/usr/share/keyrings/[A-Za-z0-9._-]+'
uri='https?://[A-Za-z0-9.-]+(:[0-9]+)?(/[A-Za-z0-9._~/-]*)?'
names='( [A-Za-z0-9._/-]+)+'
sources_line="(#[^[:cntrl:]]*|Types:( deb| deb-src)+|URIs:( $uri)+|(Suites|Components):$names|Signed-By: $keyring|Enabled: (yes|no))?"
list_line="(#[^[:cntrl:]]*|deb(-src)? (\\[signed-by=$keyring\\] )?$uri$names)?"

# read_input BYTES LINES: exactly so many bytes, and only such lines.
read_input() {
  text=$(timeout 20 head -c "$1" | tr '\0' '\001' && echo .)
  text=${text%.}
  [ ${#text} -eq "$1" ] || fail 'the new text did not come as a whole'
  bad=$(printf '%s' "$text" | grep -Evc "^($2)\$")
  [ "$bad" = 0 ] || fail 'the new text holds a line that is not allowed'
}

