# Three voters, an observer and the dashboard: docker compose up --build, then open the URL in the dashboard's log.
# For the demo's clients: docker compose exec dashboard vivarium demo --connect zk1,zk2,zk3
# The page and the client ports are published on the loopback address of this machine only.
x-member: &member
  image: vivarium
  pull_policy: never
  restart: unless-stopped

services:
  zk1:
    <<: *member
    # Only one service builds the image: parallel builds of one tag can fail.
    build:
      context: .
      dockerfile: apps/server/Dockerfile
    hostname: zk1
    command: ["member", "1"]
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["zk1-data:/data", "zk1-log:/datalog"]
  zk2:
    <<: *member
    hostname: zk2
    command: ["member", "2"]
    ports: ["127.0.0.1:2182:2181"]
    volumes: ["zk2-data:/data", "zk2-log:/datalog"]
  zk3:
    <<: *member
    hostname: zk3
    command: ["member", "3"]
    ports: ["127.0.0.1:2183:2181"]
    volumes: ["zk3-data:/data", "zk3-log:/datalog"]
  zk4:
    <<: *member
    hostname: zk4
    command: ["member", "4"]
    ports: ["127.0.0.1:2184:2181"]
    volumes: ["zk4-data:/data", "zk4-log:/datalog"]
  dashboard:
    <<: *member
    command: ["dashboard", "zk1:2181,zk2:2181,zk3:2181,zk4:2181", "--probe", "--tap"]
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["dashboard-data:/data"]
    depends_on: [zk1, zk2, zk3, zk4]

volumes:
  zk1-data:
  zk1-log:
  zk2-data:
  zk2-log:
  zk3-data:
  zk3-log:
  zk4-data:
  zk4-log:
  dashboard-data:
