import { isLoopback } from '@steward/pve-format'
import { oneOf, shortName, type Frame } from '../frame.ts'
import { maskLogLine } from '../mask-log.ts'
import { composeLabel, type Labels } from './labels.ts'
import { readRemoteDatabases } from './parse-databases.ts'
import { registryAnswerOf } from './parse-registry.ts'
import { byFirstWord, groupRows, readImages, valuesOf, wholeNumber, type Row } from './rows.ts'
import type { Storage } from './parse-storage.ts'
import type { DockerContainer } from '../../../reader/application-reports.ts'

const maxContainers = 300

function portsOf(rows: readonly Row[], answers: readonly string[] = []): DockerContainer['ports'] {
  const statuses = new Map(answers.map((line) => [wholeNumber(line.split(' ')[0]), wholeNumber(line.split(' ')[1])]))
  const ports = new Map<number, boolean>()
  for (const [inner = '', address = '', published] of valuesOf(rows, 'port')) {
    const port = wholeNumber(published)
    if (port && inner.endsWith('/tcp')) ports.set(port, (ports.get(port) ?? true) && isLoopback(address))
  }
  return Array.from(ports, ([port, isLocal]) => ({
    port,
    isLoopback: isLocal,
    isWeb: statuses.has(port),
    status: statuses.get(port) ?? null,
  }))
    .toSorted((a, b) => a.port - b.port)
    .slice(0, 100)
}

/** `docker image ls` rounds a size, and counts in powers of 1000. */
function listedBytes(size = ''): number | null {
  const [, figure, unit = ''] = /^(\d{1,4}(?:\.\d{1,4})?)([kMGT]?)B$/.exec(size) ?? []
  return figure ? Math.round(Number(figure) * 1000 ** ['', 'k', 'M', 'G', 'T'].indexOf(unit)) : null
}

/** By the guest's own clock, which may differ from Steward's. */
function secondsSince(time: string, frame: Frame): number | null {
  const seconds = (wholeNumber(frame.fact('now')) ?? Number.NaN) - Math.floor(Date.parse(time) / 1000)
  return Number.isNaN(seconds) ? null : Math.max(0, seconds)
}

/** The guest also sends the log of a container that Docker has restarted long ago. */
const needsLog = ({ state, health, uptimeSec, ports }: DockerContainer) =>
  state !== 'running' ||
  health === 'unhealthy' ||
  (uptimeSec ?? 0) < 300 ||
  ports.some(({ status }) => (status ?? 0) >= 500)

export type LabelledContainer = { container: DockerContainer; labels: Labels }

/** Without those of `docker compose run`. null unless all could be read: a missing one would seem to be gone. */
export function readContainers(frame: Frame, storage?: Storage): LabelledContainer[] | null {
  const lines = frame.section('containers')
  const groups = groupRows(lines, 'container')
  if (!lines || groups.length > maxContainers || groups.some(({ head }) => head.values.length < 9)) return null
  const images = readImages(frame.section('images'))
  const sizes = byFirstWord(frame.section('sizes'))
  const [web, logs] = [byFirstWord(frame.section('web')), byFirstWord(frame.section('logs'))]
  const answers = frame.section('registry') && byFirstWord(frame.section('registry'))
  const addresses = groups.flatMap(({ rows }) => valuesOf(rows, 'address').flat())
  const databasesOf = readRemoteDatabases(frame, addresses)

  const all = groups.map(({ head, rows }): LabelledContainer => {
    const [path = '', image = '', imageId = '', status, exitCode, health, restarts, startedAt = '', policy] =
      head.values
    const name = path.replace(/^\//, '')
    const labels = new Map(valuesOf(rows, 'label').map(([key = '', value = '']) => [key, value]))
    const state = oneOf(['running', 'restarting', 'paused', 'created'], status) ?? 'exited'
    const isUp = state === 'running' || state === 'restarting'
    const isKeptRunning = policy === 'always' || policy === 'unless-stopped'
    const service = composeLabel(labels, 'project') && composeLabel(labels, 'service')
    const [network, wasKilled] = valuesOf(rows, 'host')[0] ?? []
    const container: DockerContainer = {
      name: shortName(name),
      service: service ? shortName(service) : null,
      image: image.slice(0, 400).toWellFormed(),
      imageId: shortName(imageId),
      imageBytes: listedBytes(sizes.get(imageId)?.[0]) ?? images.get(imageId)?.bytes ?? null,
      version: images.get(imageId)?.version ?? null,
      state,
      exitCode: wholeNumber(exitCode) ?? 0,
      // Docker calls every stopped container with a health check unhealthy.
      health: state === 'running' ? (oneOf(['healthy', 'unhealthy', 'starting'] as const, health) ?? null) : null,
      restarts: wholeNumber(restarts) ?? 0,
      uptimeSec: state === 'running' ? secondsSince(startedAt, frame) : null,
      // At boot, Docker may start a container before the one whose network it uses, and does not try a second time.
      startsAtBoot: network !== 'container:' && (policy === 'always' || (policy === 'unless-stopped' && isUp)),
      ...(state === 'exited' && wasKilled === 'true' && { isOutOfMemory: true as const }),
      // Docker starts a container with one of these policies again, unless it was told to stop it.
      ...(state === 'exited' && exitCode === '137' && !isKeptRunning && { isKilled: true as const }),
      ports: portsOf(rows, web.get(name)),
      mounts: storage?.mountsOf(rows) ?? [],
      remoteDatabases: databasesOf(name),
      log: (logs.get(name) ?? []).slice(-12).map((line) => maskLogLine(line).slice(0, 300).toWellFormed()),
    }
    if (!needsLog(container)) container.log = []
    if (answers && isUp && !image.includes('@'))
      container.registry = registryAnswerOf(answers.get(image) ?? [], imageId, images.get(imageId)?.digests)
    return { container, labels }
  })
  return all
    .filter(({ labels }) => composeLabel(labels, 'oneoff') !== 'True')
    .toSorted((a, b) => (a.container.name < b.container.name ? -1 : 1))
}
