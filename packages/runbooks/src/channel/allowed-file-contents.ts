/**
 * The lines that Steward may write into a node's configuration files. Programs running as root read these files, and
 * some lines name programs to run or files to write, so only known kinds of lines are accepted, here and in the
 * dispatcher. Comments are restricted too, because ifupdown2 first renders the whole file as a template (ifupdown2:
 * ifupdown/networkinterfaces.py).
 */
const corosyncKeys = [
  'allow_downscale|auto_tie_breaker|expected_votes|last_man_standing|last_man_standing_window|provider|two_node|wait_for_all',
  'algorithm|host|model|sync_timeout|tie_breaker|timeout|tls|votes',
  'debug|timestamp|to_syslog',
  'name|nodeid|quorum_votes|ring[0-7]_addr',
  'cluster_name|config_version|crypto_cipher|crypto_hash|ip_version|link_mode|secauth|token|token_coefficient|transport|version',
  'consensus|join|netmtu|rrp_mode|token_retransmits_before_loss_const',
  'bindnetaddr|knet_link_priority|knet_transport|linknumber|mcastaddr|mcastport|ringnumber',
  'knet_ping_interval|knet_ping_timeout|knet_pong_count',
].join('|')
const sections = 'device|interface|logging|net|node|nodelist|quorum|totem|heuristics'
const corosyncLine = new RegExp(
  `^[ \\t]*(?:#[A-Za-z0-9 .,:/_-]*|(?:${sections}) *\\{|\\}|(?:${corosyncKeys}): *[A-Za-z0-9.:_-]+)?[ \\t]*$`,
)

const option = [
  '(?:address|netmask|gateway|broadcast) [0-9A-Fa-f.:/]+',
  'mtu [0-9]+',
  'bridge-(?:ports|vids|stp|fd|vlan-aware|pvid) [A-Za-z0-9. -]+',
  'bond-(?:slaves|mode|miimon|primary|xmit-hash-policy|lacp-rate) [A-Za-z0-9.+ -]+',
  'vlan-(?:id|raw-device) [A-Za-z0-9.]+',
].join('|')
const interfacesLine = new RegExp(
  `^[ \\t]*(?:#[A-Za-z0-9 .,:/_-]*|(?:auto|allow-hotplug) [A-Za-z0-9.]+|iface [A-Za-z0-9.]+ inet6? (?:static|manual|dhcp|auto)|${option})?[ \\t]*$`,
)

const linesFit = (text: string, line: RegExp): boolean =>
  text.endsWith('\n') &&
  text.length < 60_000 &&
  text
    .slice(0, -1)
    .split('\n')
    .every((other) => line.test(other))

/** Whether the text is a complete corosync.conf as PVE writes it, optionally with votequorum's options. */
export const isSafeCorosyncText = (text: string): boolean =>
  linesFit(text, corosyncLine) && /^[ \t]*config_version: *[1-9][0-9]*[ \t]*$/m.test(text)

/** Whether the text only has stanzas for /etc/network/interfaces that run no programs. */
export const isSafeInterfacesText = (text: string): boolean => linesFit(text, interfacesLine)

const keyring = '/usr/share/keyrings/[A-Za-z0-9._-]+'
const uri = 'https?://[A-Za-z0-9.-]+(?::[0-9]+)?(?:/[A-Za-z0-9._~/-]*)?'
const names = '(?: [A-Za-z0-9._/-]+)+'
/** Refuses the options that make APT trust unsigned packages: `Trusted`, `Allow-Insecure` and `Allow-Weak`. */
const sourcesLine = new RegExp(
  `^(?:#[^\\p{Cc}]*|Types:(?: deb| deb-src)+|URIs:(?: ${uri})+|(?:Suites|Components):${names}|Signed-By: ${keyring}|Enabled: (?:yes|no))?$`,
  'u',
)
const listLine = new RegExp(`^(?:#[^\\p{Cc}]*|deb(?:-src)? (?:\\[signed-by=${keyring}\\] )?${uri}${names})?$`, 'u')

/**
 * Whether the text is a list of package sources in the format that belongs to the file's name (apt: sources.list.5).
 */
export const isSafeAptSources = (file: string, text: string): boolean =>
  linesFit(text, file.endsWith('.list') ? listLine : sourcesLine)

/** Whether the text is cloud-init data and not a script. */
export const isSafeSnippet = (text: string): boolean =>
  linesFit(text, /^(?:\P{Cc}|\t)*$/u) && !text.startsWith('#!') && text.isWellFormed()
