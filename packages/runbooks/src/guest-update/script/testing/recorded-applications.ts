/** Reports of the script on Debian 13 with Docker 26.1 and Compose 2.26, reduced. */

export const oldImage = 'sha256:8efa7704958754473471efeac8e262080927a7b3b6531d7943cfc6381c030df3'
export const newImage = 'sha256:41c0a3b9e2b6f1d7c58a0e94d3f27b6a1c8e5d409f7b2a63c1e8d5f04a9b7c22'
export const oldDigest = 'sha256:566e2d277cc8b8413a989404191e4bfeec998768afaa625e1bd79765737552be'
export const newDigest = 'sha256:d07e5a1c93b84f62a7c1e0d95b3f48a26c7e1d059a8b4f3c2e6d7a10b5c9f384'
export const reference = 'registry.example:5000/notes:latest'

export const containerRows = `|["container","/notes-notes-1","${reference}","${oldImage}","running",0,"healthy",0,"2027-01-05T15:01:34.072667544Z","unless-stopped",359]
|["label","com.docker.compose.config-hash","8edbf7f8cf3ebb965b3471a46d48ac800c628085e9421c45e6204f5ca9823674"]
|["label","com.docker.compose.oneoff","False"]
|["label","com.docker.compose.project","notes"]
|["label","com.docker.compose.project.working_dir","/opt/stacks/notes"]
|["label","com.docker.compose.service","notes"]
|["label","homepage.href","https://notes.example/"]
|["label","org.opencontainers.image.title","notes"]
|["port","80/tcp","0.0.0.0","8083"]
|["port","80/tcp","::","8083"]
|["address","172.18.0.2",""]
|["mount","/var/lib/docker/volumes/notes_data/_data","volume","notes_data",true]
|["mount","/srv/media","bind","",true]`

const containers = `@now 1799161654
@containers
${containerRows}
@images
|["image","${oldImage}",2021376,"1.0.0"]
|["digest","registry.example:5000/notes@${oldDigest}"]
@web
|notes-notes-1 8083 500
@logs
|notes-notes-1 cannot connect with password=hunter2`

export const applicationHealth = `@steward app\n${containers}\n@end\n`

/** `apps` prints the same without `@registry`, and a container without `@disks`. */
export const applicationCount = `@steward apps
${containers}
@compose 2.26.1-4
@volumes
|["root","/var/lib/docker"]
|["volume","","notes_data","local",""]
@free 4096 1500000
@paths
|data\t/var/lib/docker\t/var/lib/docker\t.
|data\t/var/lib/docker/volumes/notes_data/_data\t/var/lib/docker/volumes/notes_data/_data\t.
|data\t/srv/media\t/mnt/nas/media\t.
@mounts
|/ rw,rw ext4 /dev/sda1 /
|/run rw,rw tmpfs tmpfs /
|/mnt/nas rw,rw nfs4 nas:/export /
@disks
|../../devices/pci0000:00/0000:00:05.0/virtio1/host0/target0:0:0/0:0:0:0/block/sda\t\t\tQEMU HARDDISK   \tdrive-scsi0
|../../devices/pci0000:00/0000:00:05.0/virtio1/host0/target0:0:0/0:0:0:0/block/sda/sda1\t\t\t\t
@addresses
|192.168.1.30
@connections
|notes-notes-1 0501A8C0:1538
@processes
|/init.scope systemd
|/containerd.service containerd-shim
|/ssh.service sshd
@ports
|00000000:0016
|00000000:1F93
@services
|docker.service
|jellyfin.service
|ssh.service
@files
|notes unchanged
@registry
|${reference} ${newDigest}
@end
`

export const applicationJob = `@steward app-state
@state succeeded
@services
|notes 1 ${reference} ${oldImage} ${newImage} ${newDigest}
@images
|["image","${oldImage}",2021376,"1.0.0"]
|["image","${newImage}",2021376,"1.1.0"]
@tags
|${reference} ${oldImage}
@log
|Status: Downloaded newer image for ${reference}
@end
`
