import { z } from 'zod'
import { ApplicationName, ApplicationSettings } from '../application-settings.ts'
import { cluster, emptyResponse, type Routes } from './fields.ts'

const vmid = z.string().regex(/^[1-9][0-9]{2,8}$/)
const guest = cluster.extend({ vmid })
const application = guest.extend({ name: ApplicationName })

/** Docker Compose projects in guests. They are counted by `guest-update-check`, and updated by `application-update`. */
export const applications = {
  listApplications: {
    summary: 'List the applications in guests, with their waiting updates',
    access: 'token',
    params: cluster,
    query: z.object({ vmid: vmid.optional().describe('Only this guest.') }),
    response: (r) => r.ApplicationsReply,
  },
  readApplication: {
    summary: 'Read an application’s services, and its last updates',
    access: 'token',
    params: application,
    response: (r) => r.ApplicationDetails,
  },
  refreshApplications: {
    summary: 'Read the state of a guest’s applications again, without asking a registry',
    access: 'session',
    params: guest,
    response: emptyResponse,
  },
  enableApplications: {
    summary: 'Turn applications on or off for a guest',
    access: 'session',
    params: guest,
    body: z.object({ isEnabled: z.boolean() }),
    response: emptyResponse,
  },
  saveApplicationSettings: {
    summary: 'Change an application’s settings',
    access: 'session',
    params: application,
    body: ApplicationSettings.partial().describe('A setting that is left out stays as it is.'),
    response: emptyResponse,
  },
} as const satisfies Routes
