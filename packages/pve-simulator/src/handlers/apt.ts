import { sha1OfJson } from '../guests/digest.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { seededHex } from '../sim/random.ts'
import { parseRepositories, aptSourceFilesOf, withRepositoryEnabled } from '../world/apt-sources.ts'
import type { Node } from '../world/node.ts'
import { changelogOf, initialQemuOf, packageVersionsOf } from '../world/packages.ts'

type Row = Record<string, unknown>

function versions(call: ApiCall): Row[] {
  const nine = call.world.pve !== '8.4'
  const own = packageVersionsOf(call.world)
  const row = (Package: string, Version: string, Title: string, more: Row = {}): Row => ({
    Package,
    Version,
    OldVersion: Version,
    Title,
    Description: Title,
    Arch: 'amd64',
    Origin: 'Proxmox',
    Section: 'admin',
    Priority: 'optional',
    CurrentState: 'Installed',
    ...more,
    ...(call.node.installed.has(Package) && {
      Version: call.node.installed.get(Package),
      OldVersion: call.node.installed.get(Package),
    }),
  })
  const kernels = call.node.description.kernels?.map((kernel) => kernel.replace(/-pve$/, '')) ?? [
    nine ? '7.0.14-1' : '6.8.12-15',
  ]
  const newer = call.node.nextKernel.replace(/-pve$/, '')
  return [
    row('proxmox-ve', own['proxmox-ve'], 'Proxmox Virtual Environment', {
      RunningKernel: call.node.kernel,
      Arch: 'all',
    }),
    row('pve-manager', own['pve-manager'], 'Proxmox Virtual Environment Management Tools', {
      ManagerVersion: call.node.installed.get('pve-manager') ?? call.node.description.manager ?? own['pve-manager'],
      Arch: 'all',
    }),
    row('proxmox-firewall', nine ? '1.2.3' : '0.7.1', 'Firewall based on nftables'),
    ...[...new Set([...kernels, ...(call.node.installed.size > 0 ? [newer] : [])])]
      .filter((version) => !call.node.space.removedPackages.has(`proxmox-kernel-${version}-pve`))
      .map((version) => row(`proxmox-kernel-${version}-pve`, version, 'Proxmox Kernel Image')),
    row('qemu-server', own['qemu-server'], 'QEMU Server Tools'),
    row('pve-qemu-kvm', initialQemuOf(call.world), 'Full virtualization on x86 hardware'),
    row('pve-container', own['pve-container'], 'Proxmox VE Container management tool', { Arch: 'all' }),
    row('pve-cluster', own['pve-cluster'], 'Proxmox Virtual Environment cluster infrastructure'),
    row('libpve-storage-perl', own['libpve-storage-perl'], 'Proxmox VE storage management library', { Arch: 'all' }),
    row('corosync', nine ? '3.1.9-pve2' : '3.1.9-pve1', 'cluster engine daemon and utilities'),
    row('ceph-fuse', '18.2.7+ds-1+deb13u1', 'FUSE-based client for the Ceph distributed file system', {
      OldVersion: undefined,
      CurrentState: 'NotInstalled',
      Origin: 'Debian',
    }),
  ]
}

const updates = (call: ApiCall): Row[] =>
  call.node.updates.map((update) => ({
    Package: update.Package,
    Version: update.Version,
    OldVersion: update.OldVersion,
    Title: update.Title ?? update.Package,
    Description: update.Title ?? update.Package,
    Arch: 'amd64',
    Origin: update.Origin ?? 'Proxmox',
    Section: 'admin',
    Priority: 'optional',
  }))

function changelog(call: ApiCall): string {
  const name = call.needed('name')
  const found = call.node.updates.find(({ Package }) => Package === name)
  // PVE 9.2 returns the output of apt-get and no error.
  return found ? changelogOf(found) : `E: Unable to locate package ${name}\nE: No packages found\nRC: 100`
}

/** This response was not recorded, and follows the published schema (pve-manager: PVE/API2/APT.pm). */
function repositories({ node }: ApiCall): Row {
  const files = [...node.sources].map(([path, text]) => ({
    path,
    'file-type': path.endsWith('.list') ? 'list' : 'sources',
    repositories: parseRepositories(path, text),
  }))
  return {
    files,
    errors: node.description.repositories?.broken ?? [],
    infos: [],
    digest: sha1OfJson(files),
    'standard-repos': [
      standard('enterprise', 'Enterprise', enabledOf(node, /^pve-enterprise$/)),
      standard('no-subscription', 'No-Subscription', enabledOf(node, /^pve-no-subscription$/)),
      standard('test', 'Test', enabledOf(node, /^pve-?test$/)),
    ],
  }
}

/** Whether the repository with this component is enabled; undefined if there is none. */
function enabledOf({ sources }: Node, component: RegExp): boolean | undefined {
  const found = [...sources]
    .flatMap(([path, text]) => parseRepositories(path, text))
    .filter(
      ({ Components }) =>
        Array.isArray(Components) && Components.some((candidate) => component.test(String(candidate))),
    )
  return found.length === 0 ? undefined : found.some(({ Enabled }) => Enabled === 1)
}

const standard = (handle: string, name: string, status: boolean | undefined): Row => ({
  handle,
  name,
  status: status === undefined ? null : Number(status),
})

/** The error lines of `apt-get update`. The enterprise repository needs a subscription. */
export const aptUpdateErrorLines = (node: Node): readonly string[] =>
  enabledOf(node, /^pve-enterprise$/)
    ? ['Err:5 https://enterprise.proxmox.com/debian/pve trixie InRelease', '  401  Unauthorized [IP: 192.0.2.10 443]']
    : []

/** Without a connection, apt warns, keeps its old lists, and still succeeds. */
const aptUpdateLogLines = ({ isOffline }: Node): readonly string[] =>
  isOffline
    ? [
        'Err:1 http://deb.debian.org/debian trixie InRelease',
        "  Temporary failure resolving 'deb.debian.org'",
        'Reading package lists...',
        "W: Failed to fetch http://deb.debian.org/debian/dists/trixie/InRelease  Temporary failure resolving 'deb.debian.org'",
        'W: Some index files failed to download. They have been ignored, or old ones used instead.',
      ]
    : ['Hit:1 http://deb.debian.org/debian trixie InRelease', 'Reading package lists...']

function switchRepository(call: ApiCall): null {
  call.need(`/nodes/${call.node.name}`, 'Sys.Modify')
  const path = call.needed('path')
  const text = call.node.sources.get(path)
  if (text === undefined) throw serverError(`invalid parameter(s) - no file at path: "${path}"`)
  call.node.sources.set(path, withRepositoryEnabled(path, text, call.number('index') ?? 0, call.flag('enabled')))
  return null
}

/** Enables an existing repository, or adds a file for a new one. */
function addRepository(call: ApiCall): null {
  call.need(`/nodes/${call.node.name}`, 'Sys.Modify')
  const handle = call.needed('handle')
  if (handle !== 'no-subscription') throw serverError(`invalid handle '${handle}'`)
  const component = 'pve-no-subscription'
  for (const [path, text] of call.node.sources)
    for (const [index, { Components }] of parseRepositories(path, text).entries())
      if (Array.isArray(Components) && Components.includes(component)) {
        call.node.sources.set(path, withRepositoryEnabled(path, text, index, true))
        return null
      }
  const made = aptSourceFilesOf({ noSubscription: true }, call.world.pve)
  for (const [path, text] of made) if (text.includes(component)) call.node.sources.set(path, text)
  return null
}

function aptRefresh(call: ApiCall): string {
  return call.world.tasks.start(
    { node: call.node.name, type: 'aptupdate', id: '', authid: call.authid },
    async (worker) => {
      worker.log('starting apt-get update')
      await worker.sleep(6)
      const errors = aptUpdateErrorLines(call.node)
      for (const line of errors) worker.log(line)
      if (errors.length > 0) throw new Error("command 'apt-get update' failed: exit code 100")
      for (const line of aptUpdateLogLines(call.node)) worker.log(line)
    },
  )
}

const subscription = (call: ApiCall): Row => ({
  status: 'notfound',
  message: 'There is no subscription key',
  serverid: seededHex(call.node.seed + call.node.installations, 32).toUpperCase(),
  url: 'https://www.proxmox.com/en/proxmox-virtual-environment/pricing',
  ...call.node.description.subscription,
})

export const aptHandlers: Handlers = {
  'GET /nodes/{node}/apt/versions': versions,
  'GET /nodes/{node}/apt/update': updates,
  'POST /nodes/{node}/apt/update': aptRefresh,
  'GET /nodes/{node}/apt/changelog': changelog,
  'GET /nodes/{node}/apt/repositories': repositories,
  'POST /nodes/{node}/apt/repositories': switchRepository,
  'PUT /nodes/{node}/apt/repositories': addRepository,
  'GET /nodes/{node}/subscription': subscription,
}
