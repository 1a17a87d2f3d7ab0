import type { TilePicture as Name } from '@steward/contracts'

/** Drawn on a 16 px grid like the icons of the console, and large enough to be recognised from across a room. */
const paths: Readonly<Record<Name, string>> = {
  home: 'm2.5 7.5 5.5-5 5.5 5M4 6.5v7h8v-7M6.8 13.5v-3.7h2.4v3.7',
  film: 'M2.5 3h11v10h-11zM5 3v10M11 3v10M2.5 6.3H5M2.5 9.7H5M11 6.3h2.5M11 9.7h2.5',
  photo: 'M2.5 3.5h11v9h-11zM5.7 6.5h.01M3 11.5l3.4-3.2 2.3 1.9 2.3-2.7 2.4 2.6',
  music:
    'M6.2 12V3.5l6.6-1.3v8.6M6.2 12a1.8 1.5 0 1 1-3.6 0 1.8 1.5 0 0 1 3.6 0M12.8 10.8a1.8 1.5 0 1 1-3.6 0 1.8 1.5 0 0 1 3.6 0',
  heating: 'M8.3 1.8c.3 2.7 3.7 4.2 3.7 7.4a4 4 0 0 1-8 0c0-1.5.7-2.5 1.6-3.3.1 1.2.6 1.8 1.3 2C6.7 5.8 7 3.5 8.3 1.8',
  internet:
    'M13.5 8a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0M2.5 8h11M8 2.5c3.2 3.3 3.2 7.7 0 11M8 2.5c-3.2 3.3-3.2 7.7 0 11',
  files: 'M2.5 4h4l1.4 1.7h5.6V13h-11z',
  games:
    'M5 5h6a3 3 0 0 1 3 3.4l-.4 2.6a1.5 1.5 0 0 1-2.7.6L9.8 10H6.2l-1.1 1.6a1.5 1.5 0 0 1-2.7-.6L2 8.4A3 3 0 0 1 5 5M5.5 6.7v2M4.5 7.7h2M11 7.7h.01',
  mail: 'M2.5 4h11v8.5h-11zM3 4.6l5 4 5-4',
  camera: 'M2.5 5H5l1-1.5h4L11 5h2.5v7.5h-11zM10.2 8.6a2.2 2.2 0 1 1-4.4 0 2.2 2.2 0 0 1 4.4 0',
  book: 'M8 4C6.5 2.9 4.5 2.7 2.5 3v9.5c2-.3 4-.1 5.5 1 1.5-1.1 3.5-1.3 5.5-1V3c-2-.3-4-.1-5.5 1M8 4v9.5',
  tools: 'M10.3 2.6a3.2 3.2 0 0 0-3.8 4.2L2.6 10.7a1.5 1.5 0 0 0 2.2 2.2l3.9-3.9a3.2 3.2 0 0 0 4.2-3.8L11 7 9 5z',
}

type Props = { name: Name; photo: string | undefined }

export const TilePicture = ({ name, photo }: Props) =>
  photo === undefined ? (
    <svg
      viewBox="0 0 16 16"
      className="board-tile-picture"
      fill="none"
      stroke="currentColor"
      strokeWidth={1.1}
      aria-hidden
    >
      <path d={paths[name]} strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  ) : (
    <img src={photo} alt="" className="board-tile-picture" />
  )
