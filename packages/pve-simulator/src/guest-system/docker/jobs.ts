import { isRunning, type Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { containersIn, isDockerRunning, startService } from './containers.ts'
import { askRegistry, registryErrors } from './registry.ts'
import { changeDocker, dockerOf, projectOf } from './in-guest.ts'
import { uniqueImages, type Action, type Job, type Update } from './state.ts'

type Outcome = { result: NonNullable<Job['result']>; log: string[]; change?: Partial<Update> }

const changed = (why: string): Outcome => ({ result: 'changed', log: [why] })
const editedWords = 'The files of the project no longer match its containers.'

function pull(world: World, guest: Guest, update: Update): Outcome {
  const project = projectOf(guest, update.project)
  if (!project || project.tool || (project.files ?? 'unchanged') !== 'unchanged') return changed(editedWords)
  const ran = containersIn(world, guest, project).flatMap(({ state, service }) => (state === 'exited' ? [] : service))
  const images: Update['images'][number][] = []
  for (const service of ran.filter(({ isBuilt, image }) => !isBuilt && !image.includes('@'))) {
    const to = askRegistry(world, service)
    if (typeof to === 'string') return { result: 'failed', log: [` ${service.name} Error`, registryErrors[to]] }
    if (to.id !== service.runs.id) images.push({ service: service.name, from: service.runs, to })
  }
  changeDocker(guest, { images: uniqueImages([...dockerOf(guest).images, ...images.map(({ to }) => to)]) })
  return {
    result: 'succeeded',
    log: ran.flatMap(({ name }) => [` ${name} Pulling`, ` ${name} Pulled`]),
    change: { images, ran: ran.map(({ name }) => name), isHeld: true },
  }
}

/** Moves the tags to one side of the update. As with `docker compose up`, what already runs that image is left alone. */
function switchTo(world: World, guest: Guest, update: Update, side: 'from' | 'to'): Outcome {
  const project = projectOf(guest, update.project)
  if (!project || update.jobs.pull?.result !== 'succeeded') return changed('No images were pulled for this update.')
  const isEdited = (project.files ?? 'unchanged') !== 'unchanged'
  if (isEdited && side === 'to') return changed(editedWords)
  if (!update.isHeld) return { result: 'failed', log: ['Error response from daemon: No such image'] }
  const moved = Object.fromEntries(update.images.map((pair) => [pair[side].reference, pair[side]]))
  changeDocker(guest, { tags: { ...dockerOf(guest).tags, ...moved } })
  const log = containersIn(world, guest, project).flatMap(({ name, service, state }) => {
    const image = update.images.find((pair) => pair.service === service.name)?.[side] ?? service.runs
    if (!update.ran.includes(service.name)) return []
    if (image.id === service.runs.id && state !== 'exited') return ` Container ${name}  Running`
    startService(world, guest, project, service, image)
    return ` Container ${name}  Started`
  })
  return { result: 'succeeded', log }
}

function clean(guest: Guest, update: Update): Outcome {
  const { projects, tags, updates, images } = dockerOf(guest)
  const idsOf = (held: Update) => held.images.flatMap(({ from, to }) => [from.id, to.id])
  const used = new Set([
    ...projects.flatMap(({ services }) => services.map(({ runs }) => runs.id)),
    ...Object.values(tags).map(({ id }) => id),
    ...Object.values(updates).flatMap((other) => (other.isHeld && other !== update ? idsOf(other) : [])),
  ])
  const unused = idsOf(update).filter((id) => !used.has(id))
  changeDocker(guest, { images: images.filter(({ id }) => !unused.includes(id)) })
  return { result: 'succeeded', log: unused.map((id) => `Deleted: ${id}`), change: { isHeld: false } }
}

function carryOut(world: World, guest: Guest, update: Update, action: Action): Outcome {
  if (!isDockerRunning(world, guest)) return { result: 'failed', log: ['Cannot connect to the Docker daemon'] }
  if (action === 'pull') return pull(world, guest, update)
  return action === 'clean' ? clean(guest, update) : switchTo(world, guest, update, action === 'up' ? 'to' : 'from')
}

type Request = { id: string; project: string; action: Action; isInstant?: boolean }

/** Starts a detached action of the update script, once for each ID. */
export function startJob(world: World, guest: Guest, { id, project, action, isInstant }: Request): void {
  const read = (): Update => dockerOf(guest).updates[id] ?? { project, ran: [], images: [], isHeld: false, jobs: {} }
  if (read().jobs[action]) return
  const boot = guest.startedAt
  function save(job: Job, change: Partial<Update> = {}): void {
    const update = { ...read(), ...change, jobs: { ...read().jobs, [action]: job } }
    changeDocker(guest, { updates: { ...dockerOf(guest).updates, [id]: update } })
  }
  function finish(): void {
    // The job dies with the guest.
    if (!isRunning(guest) || guest.startedAt !== boot) return
    const { change, ...outcome } = carryOut(world, guest, read(), action)
    save({ boot, ...outcome }, change)
  }
  save({ boot, log: [] })
  const { pullSeconds = 15, upSeconds = 5 } = dockerOf(guest)
  if (isInstant) finish()
  else world.scheduler.after(action === 'pull' ? pullSeconds : action === 'clean' ? 1 : upSeconds, finish)
}
