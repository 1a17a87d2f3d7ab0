import type { Guest } from '../../world/guest.ts'
import { makeDocker, type DockerState, type Project, type Service } from './state.ts'

const empty = makeDocker({ projects: [] }, 0)
export const dockerOf = (guest: Guest): DockerState => guest.system.docker ?? empty

export const hasDocker = ({ system }: Guest): boolean => system.docker !== undefined || system.containers !== undefined

export const projectOf = (guest: Guest, name: string): Project | undefined =>
  dockerOf(guest).projects.find((project) => project.name === name)

export function changeDocker(guest: Guest, change: Partial<DockerState>): void {
  guest.system = { ...guest.system, docker: { ...dockerOf(guest), ...change } }
}

export const changeProject = (guest: Guest, name: string, change: Partial<Project>): void =>
  changeDocker(guest, {
    projects: dockerOf(guest).projects.map((project) => (project.name === name ? { ...project, ...change } : project)),
  })

export const changeService = (guest: Guest, project: string, name: string, change: Partial<Service>): void =>
  changeProject(guest, project, {
    services: (projectOf(guest, project)?.services ?? []).map((service) =>
      service.name === name ? { ...service, ...change } : service,
    ),
  })
