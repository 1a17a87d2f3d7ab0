import { bootDiskBytes, type Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { fact, section, socketOf, usualServices } from '../reports.ts'
import { containersOf, isDockerRunning, type Container } from './containers.ts'
import { dataRoot, fileSystemsOf, mountsOf } from './data.ts'
import { askRegistry } from './registry.ts'
import { dockerOf, hasDocker } from './in-guest.ts'
import { sha256Of, uniqueImages, type Action, type Image } from './state.ts'

/** The reports of the update script's verbs for applications, without their first and last line. */

const row = (...values: (string | number | boolean)[]) => JSON.stringify(values)
const hex = (value: number, digits: number) => value.toString(16).toUpperCase().padStart(digits, '0')
const mountsIn = ({ project, service }: Container) => (project ? mountsOf(project, service) : [])

function labelsOf({ project, service }: Container): Record<string, string> {
  if (!project) return {}
  const isMain = service === project.services[0]
  return {
    'com.docker.compose.config-hash': sha256Of(`${project.name} ${service.name}`),
    'com.docker.compose.oneoff': 'False',
    'com.docker.compose.project': project.name,
    'com.docker.compose.project.working_dir': project.tool ? '/data/compose/3' : `/opt/stacks/${project.name}`,
    'com.docker.compose.service': service.name,
    ...(isMain && project.page && { 'homepage.href': project.page }),
    ...(isMain && project.isSteward && { 'org.opencontainers.image.title': 'Steward' }),
  }
}

function containerRows(container: Container, index: number): string[] {
  const { name, service, state, exitCode, health = '', restarts, startedAt } = container
  const policy = service.isStartedByHand ? 'no' : 'unless-stopped'
  const [since, pid] = [new Date(startedAt).toISOString(), state === 'running' ? 1400 + index : 0]
  return [
    row('container', `/${name}`, service.image, service.runs.id, state, exitCode, health, restarts, since, policy, pid),
    ...Object.entries(labelsOf(container)).map(([key, value]) => row('label', key, value)),
    ...(service.port && state === 'running' ? [row('port', '80/tcp', '0.0.0.0', String(service.port))] : []),
    ...mountsIn(container).map(({ path, volume, isReadOnly }) =>
      row('mount', path, volume ? 'volume' : 'bind', volume ?? '', !isReadOnly),
    ),
  ]
}

const imagesSection = (images: readonly Image[]) =>
  section(
    'images',
    uniqueImages(images).flatMap(({ id, bytes = 240e6, version = '', reference, digest }) => [
      row('image', id, bytes, version),
      ...(digest ? [row('digest', `${reference.replace(/(?::[\w.-]+)?(?:@.*)?$/, '')}@${digest}`)] : []),
    ]),
  )

const containerSections = (world: World, containers: readonly Container[]) =>
  [
    fact('now', String(world.seconds())),
    section('containers', containers.flatMap(containerRows)),
    imagesSection(containers.map(({ service }) => service.runs)),
    section(
      'web',
      containers.flatMap(({ name, service, status }) => (status ? `${name} ${service.port} ${status}` : [])),
    ),
    section(
      'logs',
      containers.flatMap(({ name, error }) => (error ? `${name} ${error}` : [])),
    ),
  ].join('')

const bootDisk = '../../devices/pci0000:00/0000:00:05.0/virtio1/host0/target0:0:0/0:0:0:0/block/sda'

function storageSections(guest: Guest, containers: readonly Container[]): string {
  const mounts = containers.flatMap(mountsIn)
  const onBootDisk = bootDiskBytes(guest) * (1 - guest.diskUsed)
  const { freeBytes = onBootDisk, usesContainerd } = dockerOf(guest)
  const stores = usesContainerd ? ['/var/lib/containerd'] : []
  const volumes = new Set(mounts.flatMap(({ volume }) => volume ?? []))
  const paths = new Set([dataRoot, ...stores, ...mounts.map(({ path }) => path)])
  return [
    section('volumes', [
      row('root', dataRoot),
      ...stores.map((path) => row('store', path)),
      ...Array.from(volumes, (name) => row('volume', '', name, 'local', '')),
    ]),
    fact('free', `4096 ${Math.floor(freeBytes / 4096)}`),
    usesContainerd ? fact('store-free', `4096 ${Math.floor(onBootDisk / 4096)}`) : '',
    section(
      'paths',
      Array.from(paths, (path) => `data\t${path}\t${path}\t.`),
    ),
    section(
      'mounts',
      fileSystemsOf(guest).map(({ path, type, source }) => `${path} rw,rw ${type} ${source} /`),
    ),
    guest.type === 'qemu'
      ? section('disks', [`${bootDisk}\t\t\tQEMU HARDDISK   \tdrive-scsi0`, `${bootDisk}/sda1\t\t\t\t`])
      : '',
  ].join('')
}

/** As `/proc/net/tcp` writes it. */
function connectionOf(target: string): string {
  const [host = '', port] = target.split(':')
  const bytes = host.split('.').map((byte) => hex(Number(byte), 2))
  return `${bytes.toReversed().join('')}:${hex(Number(port), 4)}`
}

function registrySection(world: World, containers: readonly Container[]): string {
  const asked = containers.filter(({ state, service }) => state !== 'exited' && !service.image.includes('@'))
  const lines = asked.map(({ service }) => {
    const answer = askRegistry(world, service)
    return `${service.image} ${typeof answer === 'string' ? answer : (answer.digest ?? 'built')}`
  })
  return section('registry', [...new Set(lines)])
}

const failureOf = (world: World, guest: Guest) =>
  hasDocker(guest) && isDockerRunning(world, guest)
    ? undefined
    : fact('failed', hasDocker(guest) ? 'docker-stopped' : 'no-docker')

export function listingReport(world: World, guest: Guest, asksRegistries: boolean): string {
  const failure = failureOf(world, guest)
  if (failure) return failure
  const containers = containersOf(world, guest)
  const { projects, lacksCompose, programs = [] } = dockerOf(guest)
  const services: NonNullable<Guest['system']['services']> = guest.system.services ?? usualServices
  return [
    containerSections(world, containers),
    lacksCompose ? '' : fact('compose', '2.40.2'),
    storageSections(guest, containers),
    section('addresses', guest.addresses),
    section(
      'connections',
      containers.flatMap(({ name, service: { remoteDatabase } }) =>
        remoteDatabase ? `${name} ${connectionOf(remoteDatabase)}` : [],
      ),
    ),
    section(
      'services',
      services.flatMap(({ name, failed }) => (failed ? [] : `${name}.service`)),
    ),
    section('processes', ['/init.scope systemd', ...programs.map((name) => `/session-1.scope ${name}`)]),
    section(
      'ports',
      // The port of `docker` stands for one that a container publishes.
      services.flatMap(({ name, port, failed, loopbackOnly }) =>
        port && !failed && name !== 'docker' ? socketOf(port, loopbackOnly ? '0100007F' : undefined) : [],
      ),
    ),
    section(
      'files',
      projects.map(({ name, tool, files = tool ? 'missing' : 'unchanged' }) => `${name} ${files}`),
    ),
    asksRegistries ? registrySection(world, containers) : '',
  ].join('')
}

/** The part of the verb `inspect` that reads the containers of Compose. */
export const composeSections = (world: World, guest: Guest): string =>
  failureOf(world, guest)
    ? ''
    : containerSections(
        world,
        containersOf(world, guest).filter(({ project }) => project),
      )

export const projectReport = (world: World, guest: Guest, name: string): string =>
  failureOf(world, guest) ??
  containerSections(
    world,
    containersOf(world, guest).filter(({ project }) => project?.name === name),
  )

export function jobReport(guest: Guest, id: string, action: Action): string {
  const { updates, tags } = dockerOf(guest)
  const job = updates[id]?.jobs[action]
  const images = updates[id]?.images ?? []
  return [
    fact('state', job?.result ?? (!job ? 'none' : job.boot === guest.startedAt ? 'running' : 'cut-off')),
    section(
      'services',
      images.map(({ service, from, to }) => `${service} 1 ${to.reference} ${from.id} ${to.id} ${to.digest}`),
    ),
    imagesSection(images.flatMap(({ from, to }) => [from, to])),
    section(
      'tags',
      images.map(({ to: { reference } }) => `${reference} ${tags[reference]?.id}`),
    ),
    section('log', job?.log ?? []),
  ].join('')
}
