import { plan } from '@steward/causes/repairs'

export const enlargeFileSystem = plan('enlarge-disk', 'guest-grow-filesystem', ({ vmid, values }) => ({
  vmid,
  mount: String(values['mount'] ?? '/'),
}))
