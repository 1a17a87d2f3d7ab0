import type { RunReply } from '@steward/contracts'
import { check, ended, openLab, setSystem, vm } from '../../guests/testing/lab.ts'
import { cluster, type RunWorld } from '../../../changes/runs/testing/world.ts'

/** A project with the image `NAME:latest` in version 1, and a database. */
export const project = (name: string, port: number, volume = 'data') => ({
  name,
  services: [
    { name: 'web', image: `${name}:latest`, version: '1', port, volumes: [volume] },
    { name: 'db', image: 'postgres:17', hasHealthCheck: true },
  ],
})
export const [notes, feeds] = [project('notes', 8080), project('feeds', 8081)]

export const working = { version: '2' }
export const crashing = { version: '2', migrates: true, fails: 'exited', error: 'no such column: owner' }

export const publish = ({ simulator }: RunWorld, name: string, image: object) =>
  simulator.ask('/registry', { image: `${name}:latest`, ...image })

/** Gives a guest nothing but these projects, and turns its applications on. */
export async function addProjects(world: RunWorld, vmid: number, projects: readonly object[]): Promise<void> {
  await setSystem(world, vmid, { services: [{ name: 'docker' }], docker: { projects } })
  await world.root.call('enableApplications', { params: { cluster, vmid: String(vmid) }, body: { isEnabled: true } })
}

/** A lab in which one guest has these projects, and has counted this image for each. */
export async function openLabWith(
  vmid: number,
  projects: readonly { name: string }[],
  image: object,
): Promise<RunWorld> {
  const world = await openLab({ ssh: vmid !== vm })
  await addProjects(world, vmid, projects)
  for (const { name } of projects) await publish(world, name, image)
  await check(world, vmid)
  return world
}

type Container = { state: string; version: string; startedAt: number }
type Docker = {
  tags: Record<string, string>
  images: string[]
  held: string[]
  projects: Record<string, { data: Record<string, number>; services: Record<string, Container> }>
}

export const dockerIn = ({ simulator }: RunWorld, vmid: number, change: object = {}) =>
  simulator.ask<Docker>('/docker', { vmid, ...change })

export const notesOf = (vmid: number) => ({ params: { cluster, vmid: String(vmid), name: 'notes' } })

export const updateNotes = async (world: RunWorld, vmid: number): Promise<RunReply> =>
  ended(world, (await world.start('application-update', { vmid, name: 'notes' })).id)

/** Takes the first such offer of a run that has ended. */
export async function follow(world: RunWorld, { next }: RunReply, runbook: string): Promise<RunReply> {
  const offer = next.find((candidate) => candidate.runbook === runbook)
  if (!offer) throw new Error(`${runbook} is not offered`)
  return ended(world, (await world.start(runbook, offer.input)).id)
}
