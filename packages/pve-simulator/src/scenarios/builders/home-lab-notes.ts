import type { GuestDescription } from '../../world/description.ts'

/** The links that Steward has written to the notes. The demo stores their confirmations (apps/cli/src/demo). */
const webPages: Readonly<Record<number, string>> = {
  101: 'http://ha.home.arpa/',
  102: 'http://pihole.home.arpa/admin',
  103: 'http://films.home.arpa/',
  104: 'http://paper.home.arpa/',
  105: 'https://cloud.home.arpa/',
  107: 'https://vault.home.arpa/',
  108: 'http://photos.home.arpa/',
  109: 'http://grafana.home.arpa/',
  112: 'http://cams.home.arpa/',
  113: 'https://portainer.home.arpa/',
}

const notes: Readonly<Record<number, string>> = {
  105: 'Data is in `/srv/nextcloud`. Tell Lena before a reboot: her phone uploads photos in the evening.',
  // Only the second link is proposed as its web page.
  106: 'Installed with a script from https://github.com/example/scripts\n\nController: https://unifi.home.arpa:8443',
}

/** Adds the notes that a guest would have in a lab that has been in use for a while. */
export function withNotes(guest: GuestDescription): GuestDescription {
  const link = webPages[guest.vmid]
  const description = [notes[guest.vmid], link && `Web page: <${link}>`].filter(Boolean).join('\n\n')
  return description === '' ? guest : { ...guest, config: { description, ...guest.config } }
}
