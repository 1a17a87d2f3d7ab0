/** The demo's household board. Each tile is named by its picture. */
export const boardStrings = {
  name: 'Home',
  notice: 'Demo: press a tile to restart it. The PIN is {{pin}}.',
  internet: 'Internet',
  'internet-help': 'Use mobile data, and call Lena',
  heating: 'Lights and heating',
  'heating-help': 'The switches on the wall still work',
  film: 'Films',
  'film-help': 'Open the app again once it is back',
  photo: 'Photos',
  'photo-help': 'New photos stay on your phone until it is back',
  files: 'Files',
  'files-help': 'Call Lena if it does not come back',
  games: 'Minecraft',
  'games-help': 'Start it here, after homework',
} as const
