import { z } from 'zod'
import { GuestUpdateSettings } from '../guest-update-settings.ts'
import { cluster, emptyResponse, type Routes } from './fields.ts'

const vmid = z.int().min(100).max(999_999_999)

/** Updates inside guests. The updates themselves are runs: `guests-update`, `guest-update` and `guest-update-check`. */
export const guestUpdates = {
  listGuestUpdates: {
    summary: 'List the guests with their waiting updates',
    access: 'token',
    params: cluster,
    response: (r) => r.GuestUpdatesReply,
  },
  readGuestUpdates: {
    summary: 'Read a guest’s waiting packages, and its last updates with their logs',
    access: 'token',
    params: cluster.extend({ vmid: z.string().regex(/^[1-9][0-9]{2,8}$/) }),
    response: (r) => r.GuestUpdateDetails,
  },
  saveGuestUpdateSettings: {
    summary: 'Turn updates on or off for guests, or change their settings',
    access: 'session',
    params: cluster,
    body: z.object({
      guests: z
        .array(z.object({ vmid, settings: GuestUpdateSettings.nullable().describe('null turns updates off.') }))
        .min(1)
        .max(1000),
    }),
    response: emptyResponse,
  },
} as const satisfies Routes
