import type { Cluster } from './cluster.ts'
import type { createPollers } from './pollers.ts'

/** The members of a cluster that only pass a question or a notice on to its pollers. */
export const pollerDelegates = (pollers: ReturnType<typeof createPollers>) =>
  ({
    guest: (vmid) => pollers.all().flatMap((poller) => poller.clusterState().guests.get(vmid) ?? [])[0],
    reader: () => pollers.reader(),
    signedInWith: (path, privileges) => pollers.signedInWith(path, privileges),
    attend: (user) => pollers.attend(user),
    dismiss: (user) => pollers.dismiss(user),
    sharedPoller: () => pollers.shared(),
    anyPoller: () => pollers.any(),
    sharedFindings() {
      const shared = pollers.shared()
      return shared && pollers.diagnosisOf(shared).findings()
    },
    async tellNow() {
      const shared = pollers.shared()
      if (shared) await pollers.diagnosisOf(shared).tellNow()
    },
    isStalled: () => pollers.all().some((poller) => poller.isStalled()),
    members: () =>
      [...(pollers.any()?.clusterState().nodes.values() ?? [])]
        .filter(({ ghost }) => !ghost)
        .map(({ name }) => name)
        .toSorted(),
    guestCount: () => Math.max(0, ...pollers.all().map((poller) => poller.clusterState().guests.size)),
    wake() {
      for (const poller of pollers.all()) poller.wake()
    },
    noteGuest(guest) {
      for (const poller of pollers.all()) poller.noteGuest(guest)
    },
    noteRepairs(repairs) {
      for (const poller of pollers.all()) pollers.diagnosisOf(poller).noteRepairs(repairs)
    },
    noteShown(shown) {
      for (const poller of pollers.all()) pollers.diagnosisOf(poller).noteShown(shown)
    },
    noteWritten(vmid) {
      for (const poller of pollers.all()) poller.noteWritten(vmid)
    },
    showChange() {
      for (const poller of pollers.all()) poller.showNow()
    },
    saveClusterState: () => pollers.saveClusterState(),
  }) satisfies Partial<Cluster>
