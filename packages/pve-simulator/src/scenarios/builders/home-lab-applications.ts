import type { DockerDescription, PublishedImageDescription } from '../../world/description-docker.ts'

const mealie = 'ghcr.io/mealie-recipes/mealie:latest'
const freshrss = 'freshrss/freshrss:latest'
const frigate = 'ghcr.io/blakeblackshear/frigate:stable'
const immich = 'ghcr.io/immich-app/immich-server:release'

/** The update of mealie is the demo's one that has to be rolled back. */
export const homeLabRegistry: Readonly<Record<string, PublishedImageDescription>> = {
  [mealie]: {
    version: '3.2.0',
    migrates: true,
    fails: 'restarting',
    error: 'sqlalchemy.exc.ProgrammingError: column recipes.household_id does not exist',
  },
  [freshrss]: { version: '1.27.1' },
  [frigate]: {},
  [immich]: { version: '2.2.0', migrates: true },
}

export const dockerHostApplications: DockerDescription = {
  projects: [
    {
      name: 'mealie',
      page: 'https://recipes.home.arpa/',
      services: [
        { name: 'mealie', image: mealie, version: '3.1.2', port: 9925, volumes: ['/mnt/nas/mealie'] },
        { name: 'postgres', image: 'postgres:17', hasHealthCheck: true, volumes: ['pgdata'] },
      ],
    },
    {
      name: 'freshrss',
      page: 'https://news.home.arpa/',
      services: [{ name: 'freshrss', image: freshrss, version: '1.27.0', port: 8080, volumes: ['data', 'extensions'] }],
    },
    {
      name: 'gitea',
      page: 'https://git.home.arpa/',
      services: [{ name: 'gitea', image: 'gitea/gitea:1.24.3', version: '1.24.3', port: 3000, volumes: ['data'] }],
    },
    {
      name: 'portainer',
      page: 'https://portainer.home.arpa/',
      services: [{ name: 'portainer', image: 'portainer/portainer-ce:lts', port: 9000, volumes: ['data'] }],
    },
    {
      name: 'wiki',
      tool: 'Portainer',
      services: [
        { name: 'wiki', image: 'growilabs/growi:latest', port: 3001, volumes: ['uploads'] },
        { name: 'mongo', image: 'mongo:8', volumes: ['db'] },
      ],
    },
  ],
}

export const immichApplications: DockerDescription = {
  projects: [
    {
      name: 'immich',
      page: 'http://photos.home.arpa/',
      files: 'edited',
      services: [
        { name: 'server', image: immich, version: '2.1.0', port: 2283, hasHealthCheck: true, volumes: ['/srv/photos'] },
        { name: 'database', image: 'ghcr.io/immich-app/postgres:14', hasHealthCheck: true, volumes: ['pgdata'] },
        { name: 'redis', image: 'valkey/valkey:8', hasHealthCheck: true },
      ],
    },
  ],
}

export const frigateApplications: DockerDescription = {
  projects: [
    {
      name: 'frigate',
      page: 'http://cams.home.arpa/',
      services: [
        {
          name: 'frigate',
          image: frigate,
          port: 5000,
          hasHealthCheck: true,
          volumes: ['/opt/stacks/frigate/config', '/media/frigate'],
        },
      ],
    },
  ],
}
