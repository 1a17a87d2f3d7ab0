import {
  ReadRefused,
  type ApplicationRecords,
  type GuestUpdateReader,
  type GuestUpdateRecords,
} from '@steward/runbooks'

/** What a reader needs for guest updates, besides PVE and SSH access. */
export type GuestUpdateSources = GuestUpdateRecords &
  Pick<GuestUpdateReader, 'webPage' | 'workingWebPage' | 'pageState' | 'mayEnterContainers' | 'watchSpeed'> & {
    applications: ApplicationRecords
  }

const refuse = () => Promise.reject(new ReadRefused('guests of another cluster cannot be updated from here'))
export const noGuestUpdates: GuestUpdateSources = {
  stored: async () => null,
  reports: async () => [],
  saveCheck: refuse,
  saveReport: refuse,
  isUpdating: () => false,
  mayEnterContainers: false,
  webPage: () => null,
  workingWebPage: () => null,
  pageState: refuse,
  applications: { stored: async () => null, saveListing: refuse, pageState: refuse },
}
