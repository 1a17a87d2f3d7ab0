export const tilePictures = [
  'home',
  'film',
  'photo',
  'music',
  'heating',
  'internet',
  'files',
  'games',
  'mail',
  'camera',
  'book',
  'tools',
] as const
export type TilePicture = (typeof tilePictures)[number]

/** The actions that a tile may offer for its guests. PVE's permission for them would allow more; Steward does not. */
export const tileActions = ['start', 'restart', 'shutdown'] as const
export type TileAction = (typeof tileActions)[number]
/** What the household can report about a tile. */
export const tileComplaints = ['slow', 'broken'] as const
export type TileComplaint = (typeof tileComplaints)[number]
/** Requests to this path need the key of the embedded board. */
export const boardSummaryPath = (embed: string) => `/api/embeds/${embed}/summary`
