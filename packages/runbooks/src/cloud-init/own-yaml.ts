import type { TranslatableMessage } from '@steward/contracts'
import type { Document, Scalar, ScalarTag } from 'yaml'
import { say } from '../say.ts'
import { findPasteError } from '../shared/pasted-yaml.ts'

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

/** Top-level keys of cloud-config, by the type of their value. Newer releases of cloud-init may have more. */
const listKeys = words('bootcmd mounts packages runcmd ssh_authorized_keys write_files fs_setup ssh_import_id')
const mapKeys = words('apt chpasswd disk_setup growpart power_state swap ca_certs snap yum_repos zypper apk_repos')
const otherKeys = words(`
  allow_public_ssh_keys ansible apt_pipelining byobu_by_default chef cloud_config_modules cloud_final_modules
  cloud_init_modules create_hostname_file device_aliases disable_ec2_metadata disable_root disable_root_opts drivers fan
  final_message fqdn groups grub_dpkg hostname keyboard landscape locale locale_configfile lxd manage_etc_hosts
  manage_resolv_conf mcollective merge_how merge_type mount_default_fields no_ssh_fingerprints ntp output
  package_reboot_if_required package_update package_upgrade password phone_home prefer_fqdn_over_hostname
  preserve_hostname puppet random_seed reporting resize_rootfs resolv_conf rh_subscription rsyslog salt_minion spacewalk
  ssh ssh_deletekeys ssh_genkeytypes ssh_keys ssh_publish_hostkeys ssh_pwauth ssh_quiet_keygen system_info timezone
  ubuntu_pro updates user users vendor_data wireguard yum_repo_dir`)

/** PVE's user data may have these, and then wins (qemu-server: src/PVE/QemuServer/Cloudinit.pm, cloudinit_userdata). */
const pveKeys = words('hostname fqdn manage_etc_hosts user users password ssh_authorized_keys package_upgrade')
const loginKeys = words('users user password chpasswd ssh_authorized_keys ssh_import_id')

/** A value that is written back as it was typed. Our parser reads `.`, `08` and `1e3` as numbers; cloud-init does not. */
class Verbatim {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}
const verbatimTag: ScalarTag = {
  tag: '!verbatim',
  default: true,
  identify: (value) => value instanceof Verbatim,
  resolve: (text) => new Verbatim(text),
  stringify: ({ value }: Scalar) => (value instanceof Verbatim ? value.text : String(value)),
}

export type CheckedYaml = { problem: TranslatableMessage } | { document: Document; warnings: TranslatableMessage[] }

/** Parses a user's cloud-config. Cloud-init skips a file that it cannot parse, and only says so inside the guest. */
export async function checkOwnYaml(text: string, part: 'vendor' | 'user'): Promise<CheckedYaml> {
  // Browsers load every runbook for its form, but never need the parser.
  const { parseDocument, isMap, isSeq, visit } = await import('yaml')
  if (/^(?:#!|## *template:|#include|#cloud-(?!config\s)|Content-Type:)/.test(`${text.trim()}\n`))
    return { problem: say('snippet.not-config') }
  // Cloud-init reads YAML 1.1, in which `no` is false.
  const document: Document = parseDocument(text.replaceAll('\r\n', '\n').replace(/^#cloud-config[ \t]*$/m, ''), {
    version: '1.1',
    customTags: [verbatimTag],
  })
  const [error] = [...document.errors, ...document.warnings]
  const pasted = (error || !isMap(document.contents)) && findPasteError(text)
  if (pasted) return { problem: say(pasted.key) }
  if (error) return { problem: syntaxProblem(error.message) }
  try {
    // Only this finds aliases that have no anchor.
    document.toJS()
  } catch (aliasError) {
    return { problem: syntaxProblem(aliasError instanceof Error ? aliasError.message : '') }
  }
  const { contents } = document
  if (contents === null) return { document, warnings: [] }
  if (!isMap(contents)) return { problem: say('snippet.not-config') }
  const keys = contents.items.map(({ key }) => String(key))
  const noList = keys.find((key) => listKeys.has(key) && !isSeq(contents.get(key)))
  if (noList !== undefined) return { problem: say('snippet.needs-list', { key: noList }) }
  const noMap = keys.find((key) => mapKeys.has(key) && !isMap(contents.get(key)))
  if (noMap !== undefined) return { problem: say('snippet.needs-map', { key: noMap }) }
  const unquoted = ['runcmd', 'bootcmd'].find((key) => {
    const commands = contents.get(key)
    return isSeq(commands) && commands.items.some(isMap)
  })
  if (unquoted !== undefined) return { problem: say('snippet.needs-quotes', { key: unquoted }) }
  visit(document, {
    Scalar(_, scalar) {
      const { value, source, tag } = scalar
      if (source !== undefined && tag === undefined && (typeof value === 'number' || value instanceof Date))
        scalar.value = new Verbatim(source)
    },
  })
  return { document, warnings: warningsAbout(keys, part) }
}

const syntaxProblem = (message: string): TranslatableMessage =>
  say('snippet.syntax', { words: message.replace(/:?\n.*/s, '') })

function warningsAbout(keys: readonly string[], part: 'vendor' | 'user'): TranslatableMessage[] {
  const unknown = keys.filter((key) => ![listKeys, mapKeys, otherKeys].some((known) => known.has(key)))
  const overridden = part === 'vendor' ? keys.filter((key) => pveKeys.has(key)) : []
  return [
    ...(unknown.length > 0 ? [say('snippet.unknown-keys', { keys: unknown.join(', ') })] : []),
    ...(overridden.length > 0 ? [say('snippet.overridden', { keys: overridden.join(', ') })] : []),
    ...(part === 'user' && !keys.some((key) => loginKeys.has(key)) ? [say('snippet.no-login')] : []),
  ]
}
