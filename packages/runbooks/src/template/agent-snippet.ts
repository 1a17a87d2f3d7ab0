import { findImage } from '@steward/images'
import type { ConfigValues } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

const file = 'steward-guest-agent.yaml'

/** Debian's and Ubuntu's unit can only be started, not enabled; Alpine has no systemd. */
const content = `#cloud-config
packages: [qemu-guest-agent]
runcmd:
  - systemctl enable qemu-guest-agent || rc-update add qemu-guest-agent default
  - systemctl start qemu-guest-agent || rc-service qemu-guest-agent start
`

/** Whether cloud-init can install the guest agent in VMs from this image. A custom image counts as able to. */
export function canInstallAgent(id: string): boolean {
  const image = findImage(id)
  return image === null ? id !== '' : !image.agent && image.trouble !== 'ignition'
}

/** Whether a template with these settings installs the agent at the first boot of each clone. */
export const installsAgent = ({ image, agent }: { image: string; agent: boolean }): boolean =>
  agent && canInstallAgent(image)

/**
 * The `cicustom` value that installs the agent. It only sets `vendor`, because the other sections would replace name,
 * keys and password (docs/dev/pve-behaviour.md §10.9).
 */
export const agentSnippet = (storage: string): string => `vendor=${storage}:snippets/${file}`

export const hasAgentSnippet = (config: ConfigValues): boolean =>
  (config['cicustom'] ?? '').includes(`snippets/${file}`)

/** PVE's API cannot write snippets, so this one is written through the node's shell. All templates share the file. */
export function writeAgentSnippet({ node, storage }: { node: string; storage: string }): Step {
  const isThere = async (pve: PveReader) =>
    (await pve.storage.files({ node, storage, content: 'snippets' })).some(
      ({ volid }) => volid === `${storage}:snippets/${file}`,
    )
  return {
    id: 'agent-snippet',
    title: say('template.agent-write', { storage }),
    act: { kind: 'shell', node, command: { name: 'snippet-write', storage, file, digest: 'none', content } },
    isAlreadyDone: isThere,
    verify: async (pve) => ((await isThere(pve)) ? null : say('template.agent-missing', { file, storage })),
    undo: 'nothing-to-undo',
  }
}
