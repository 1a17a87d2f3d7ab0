import type { TranslatableMessage } from '@steward/contracts'
import { packageMirrors } from '@steward/images'
import { isSafeSnippet } from '../channel/allowed-file-contents.ts'
import { containsPrivateKey } from '../form/private-key.ts'
import { say } from '../say.ts'
import { isTimeZone, type CustomSettings } from './fields.ts'
import { checkOwnYaml } from './own-yaml.ts'

/** `part` is its section in `cicustom`: `vendor` adds to PVE's settings, `user` replaces them. */
export type SnippetFile = { name: string; content: string; part: 'vendor' | 'user' }
export type BuiltSnippet = {
  file: SnippetFile | null
  problem: TranslatableMessage | null
  warnings: TranslatableMessage[]
}

/** Debian's and Ubuntu's unit can only be started, not enabled; Alpine has no systemd. */
const agentCommands = [
  'systemctl enable qemu-guest-agent || rc-update add qemu-guest-agent default',
  'systemctl start qemu-guest-agent || rc-service qemu-guest-agent start',
]

/** The file that only installs the guest agent. All templates share it. */
export const agentFile: SnippetFile = {
  name: 'steward-guest-agent.yaml',
  content: `#cloud-config\npackages: [qemu-guest-agent]\nruncmd:\n${agentCommands.map((line) => `  - ${line}\n`).join('')}`,
  part: 'vendor',
}

export const keepHostsFile = '/etc/cloud/cloud.cfg.d/99-keep-hosts.cfg'

/**
 * PVE's user data always sets `manage_etc_hosts`, which no vendor data can override. So the first boot, which still
 * has to set the name, takes the module out of the list for later ones (docs/dev/pve-behaviour.md §10.9).
 */
const keepHostsCommands = [
  `awk '/^[a-z]/ { on = /^cloud_init_modules:/ } /update.etc.hosts/ { next } on' /etc/cloud/cloud.cfg > ${keepHostsFile}`,
  `echo 'preserve_hostname: true' >> ${keepHostsFile}`,
]

export const hasCustomSettings = (settings: CustomSettings): boolean =>
  Object.keys(cloudConfigOf({ ...settings, agent: false })).length > 0 || Boolean(settings.yaml?.trim())

/** Builds one file from all settings, because cloud-init does not join the lists of vendor data and user data. */
export async function buildSnippet(settings: CustomSettings): Promise<BuiltSnippet> {
  const { agent, timezone, yaml = '', yamlAs = 'vendor' } = settings
  if (!hasCustomSettings(settings)) return { file: agent ? agentFile : null, problem: null, warnings: [] }
  if (timezone !== undefined && !isTimeZone(timezone)) return refused(say('snippet.timezone-rule'))
  const part = yaml.trim() === '' ? 'vendor' : yamlAs
  const checked = await checkOwnYaml(yaml, part)
  if ('problem' in checked) return refused(checked.problem)
  const { document, warnings } = checked
  document.contents ??= document.createNode({})
  for (const [key, value] of Object.entries(cloudConfigOf(settings))) {
    if (!document.has(key)) document.set(key, value)
    else if (Array.isArray(value)) for (const item of value) document.addIn([key], item)
    else return refused(say('snippet.twice', { key }))
  }
  if (Object.keys(document.toJS()).length === 0) return refused(say('snippet.not-config'))
  const content = `#cloud-config\n${document.toString({ lineWidth: 0 }).trimStart()}`
  if (containsPrivateKey(content)) return refused(say('snippet.private-key'))
  if (!isSafeSnippet(content)) return refused(say('snippet.control'))
  const name = `steward-${agent ? 'guest-agent' : 'settings'}-${fnv1a(content)}.yaml`
  return {
    file: { name, content, part },
    problem: null,
    warnings: [...warnings, ...secretWarnings(`${yaml}\n${settings.commands ?? ''}`)],
  }
}

const secretWarnings = (text: string): TranslatableMessage[] =>
  /(?:passwd|password|token|secret|(?:auth|api|setup)[-_]?key)["']?[:= ]/i.test(
    text.replaceAll(/(?:ch|lock_)passwd/g, ''),
  )
    ? [say('snippet.secret')]
    : []

const refused = (problem: TranslatableMessage): BuiltSnippet => ({ file: null, problem, warnings: [] })

function cloudConfigOf({
  agent,
  packages = '',
  commands = '',
  timezone,
  packageMirror,
  keepHosts,
}: CustomSettings): Record<string, unknown> {
  const names = new Set([...(agent ? ['qemu-guest-agent'] : []), ...packages.split(/[\s,，]+/).filter(Boolean)])
  // The user's commands stay one item, so that they may span lines.
  const script = commands.replaceAll('\r\n', '\n').trim()
  const runcmd = [...(agent ? agentCommands : []), ...(keepHosts ? keepHostsCommands : []), ...(script ? [script] : [])]
  return {
    ...(timezone !== undefined && { timezone }),
    ...(packageMirror !== undefined && { apt: aptMirrors(packageMirror.replace(/\/$/, '')) }),
    ...(names.size > 0 && { packages: [...names] }),
    ...(runcmd.length > 0 && { runcmd }),
  }
}

/** Cloud-init would also ask this mirror for security updates, but Debian keeps them in another archive. */
function aptMirrors(uri: string): object {
  const known = packageMirrors.find(({ debian }) => debian === uri) ?? packageMirrors[0]
  const security = /debian/i.test(uri) ? known?.security : uri
  // Debian's package of cloud-init ignores all mirrors unless it may rewrite the sources.
  return {
    preserve_sources_list: false,
    primary: [{ arches: ['default'], uri }],
    security: [{ arches: ['default'], uri: security }],
  }
}

/** Files are named after their content, so none is ever overwritten while guests depend on it. */
function fnv1a(text: string): string {
  let hash = 0xcb_f2_9c_e4_84_22_23_25n
  for (const character of text)
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.codePointAt(0) ?? 0)) * 0x1_00_00_00_01_b3n)
  return hash.toString(16).padStart(16, '0')
}
