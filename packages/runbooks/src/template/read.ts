import type { TranslatableMessage } from '@steward/contracts'
import { cpuLevel, findImage, type CpuLevel } from '@steward/images'
import { ExternalError, externalErrorMessage, type ExternalClient } from '../external-client.ts'
import { isPublicKey } from '../form/fields.ts'
import { readVmid, type VmidReadings } from '../guest/clone/vmid.ts'
import type { StorageNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { mayDownloadAt } from '../storage/download-permission.ts'
import { findImageSource, withUniqueFileName, type ImageSource } from './image-source.ts'
import type { TemplateInput } from './input.ts'
import { hasSnippet, readSnippet, snippetVolumes, type SnippetReadings } from '../cloud-init/snippet.ts'
import { snippetSettingsOf } from './first-boot.ts'

/** The features of a node's CPU. */
export type NodeCpu = { node: string; level: CpuLevel; aes: boolean }

export type TemplateReadings = {
  source: ImageSource | null
  /** Why the image is not available. */
  trouble: TranslatableMessage | null
  /** SSH keys of the named accounts. */
  keys: string[]
  /** Why the keys are not available. */
  keyTrouble: TranslatableMessage | null
  online: boolean
  version: string | null
  cpus: NodeCpu[]
  /** The storage for the file, with its settings. */
  from: StorageNow | null
  content: string[] | null
  to: StorageNow | null
  quorate: boolean | null
  hvm: boolean | null
  number: VmidReadings | null
  /** The user may download from the network on this node. */
  mayFetch: boolean
  snippet: SnippetReadings | null
  /** Files of `cicustom` that were not found on the node. */
  missingFiles: string[]
  /** Earlier releases left `ciupgrade` out where it is PVE's default. */
  writesUpgrade: boolean
  /** Today's date, as YYYY-MM-DD. */
  today: string
}

export async function readTemplate(input: TemplateInput, pve: PveReader): Promise<TemplateReadings> {
  const [found, account, storages, nodes] = await Promise.all([
    findImageSource(input, pve.outside),
    readKeys(input, pve.outside),
    pve.storage.on(input.node),
    pve.cluster.nodes(),
  ])
  const source =
    'trouble' in found ? null : await withUniqueFileName(found, { node: input.node, storage: input.source }, pve)
  const online = nodes.filter((node) => node.isMember).map(({ name }) => name)
  const isOnline = online.includes(input.node)
  const storageNow = (name: string) => {
    const other = storages.find(({ storage }) => storage === name)
    return other ? { ...other, content: [...other.content] } : null
  }
  const missingFiles: string[] = []
  for (const volid of isOnline ? snippetVolumes(input.cicustom) : [])
    if (!(await hasSnippet(pve, input.node, volid))) missingFiles.push(volid)
  const snippetPlace = { node: input.node, storage: input.snippetStorage ?? input.source }
  return {
    source,
    trouble: 'trouble' in found ? found.trouble : null,
    ...account,
    online: isOnline,
    version: isOnline ? await pve.node.version(input.node) : null,
    cpus: await readCpus(online, pve),
    from: storageNow(input.source),
    // PVE's order varies, but a plan must not.
    content: (await pve.storage.content(input.source))?.toSorted() ?? null,
    to: storageNow(input.storage),
    quorate: await pve.cluster.quorate(input.node),
    hvm: nodes.find(({ name }) => name === input.node)?.hvm ?? null,
    number: isOnline ? await readVmid(input.newid, pve) : null,
    mayFetch: mayDownloadAt(pve, `/nodes/${input.node}`),
    snippet: isOnline ? await readSnippet(snippetSettingsOf(input), snippetPlace, pve) : null,
    missingFiles,
    writesUpgrade: true,
    today: new Date(pve.now() * 1000).toISOString().slice(0, 10),
  }
}

export async function readCpus(nodes: readonly string[], pve: PveReader): Promise<NodeCpu[]> {
  const all = nodes.map(async (node) => {
    const flags = (await pve.get('/nodes/{node}/status', { node }).catch(nullIfUnreadable))?.cpuinfo?.flags
    return flags === undefined ? [] : [{ node, level: cpuLevel(flags), aes: /\baes\b/.test(flags) }]
  })
  return (await Promise.all(all)).flat()
}

/** Reads the public SSH keys of accounts on sites that publish them as text. */
async function readKeys(
  { github, gitlab }: TemplateInput,
  outside: ExternalClient,
): Promise<Pick<TemplateReadings, 'keys' | 'keyTrouble'>> {
  const accounts = [
    ...(github === undefined ? [] : [{ host: 'github.com', name: github }]),
    ...(gitlab === undefined ? [] : [{ host: 'gitlab.com', name: gitlab }]),
  ]
  const keys: string[] = []
  for (const { host, name } of accounts) {
    try {
      const lines = (await outside.text(`https://${host}/${name}.keys`)).split(/\r?\n/).map((line) => line.trim())
      const own = lines.filter(isPublicKey)
      if (own.length === 0) return { keys, keyTrouble: say('template.account-empty', { host, name }) }
      keys.push(...own)
    } catch (error) {
      if (!(error instanceof ExternalError)) throw error
      const isMissing = error.message.startsWith('404')
      return {
        keys,
        keyTrouble: isMissing ? say('template.account-missing', { host, name }) : externalErrorMessage(error),
      }
    }
  }
  return { keys, keyTrouble: null }
}

/** The CPU type that runs on as many nodes as possible and meets the image's requirements. */
export function chooseCpuType(
  { image, cpu, node, kvm = true }: Pick<TemplateInput, 'image' | 'cpu' | 'node'> & { kvm?: boolean },
  cpus: readonly NodeCpu[],
): string {
  // QEMU refuses the CPU type `host` without KVM.
  if (cpu === 'host' && kvm) return 'host'
  const needed = findImage(image)?.cpu ?? 1
  if (needed === 3) return 'x86-64-v3'
  const levelHere = cpus.find((other) => other.node === node)?.level ?? 2
  const isOld = cpus.some(({ level }) => level < 2)
  if (isOld && (needed === 1 || levelHere < 2)) return 'kvm64'
  return cpus.every(({ aes, level }) => aes || level < 2) ? 'x86-64-v2-AES' : 'x86-64-v2'
}
