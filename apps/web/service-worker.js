// Keeps the page itself, never an answer of the API: facts that are not fresh must not look fresh.
/** Where Steward lies on its host, without the `/` at the end. */
const ownPath = new URL('.', self.location).pathname.slice(0, -1)
const version = '%VERSION%'
const shell = '%SHELL%'
/** The household board has a worker of its own, which keeps only what a tablet needs. */
const isBoard = '%IS_BOARD%'

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(version).then((cache) => cache.addAll(shell)))
  // A wall is never closed: the new one would wait for ever.
  if (isBoard) self.skipWaiting()
})

self.addEventListener('activate', (event) => {
  // The app's own cache of the last state and the other worker's caches must stay.
  const isOwn = (name) => name !== 'last-known' && name.startsWith('board-') === isBoard
  const old = (names) => names.filter((name) => name !== version && isOwn(name)).map((name) => caches.delete(name))
  event.waitUntil(caches.keys().then((names) => Promise.all(old(names))))
})

self.addEventListener('fetch', (event) => {
  const url = new URL(event.request.url)
  const path = url.pathname.slice(ownPath.length)
  if (event.request.method !== 'GET' || url.origin !== self.location.origin || path.startsWith('/api/')) return
  // oxlint-disable-next-line no-restricted-globals -- the worker stands between the page and the network
  const fromNetwork = () => fetch(event.request)
  if (event.request.mode === 'navigate') {
    const isForBoard = /^\/(board|embed\/.*)\/?$/.test(path)
    if (isForBoard === isBoard) event.respondWith(fromNetwork().catch(() => caches.match(shell[0])))
  } else if (path.startsWith('/assets/'))
    event.respondWith(caches.match(event.request).then((kept) => kept || fromNetwork()))
})

if (!isBoard) {
  self.addEventListener('push', (event) => {
    const { title, body, link, tag, isLoud } = event.data.json()
    const options = { body, tag, data: { link }, icon: 'icon-192.png', requireInteraction: isLoud }
    event.waitUntil(self.registration.showNotification(title, options))
  })

  // Opens the subject of the notification in the open window, or in a new one.
  self.addEventListener('notificationclick', (event) => {
    event.notification.close()
    const { link } = event.notification.data
    const open = async () => {
      const [window] = await self.clients.matchAll({ type: 'window' })
      if (!window) return self.clients.openWindow(link)
      await window.focus()
      return window.navigate(link)
    }
    event.waitUntil(open())
  })
}
